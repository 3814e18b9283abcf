//! Nodes of a Netsplit cluster in Rust 1.63 or newer: one file, no crates.
//!
//! ```ignore
//! #[macro_use]
//! mod netsplit;
//! use netsplit::{role, run, Handlers, Node, Value};
//!
//! data! { #[derive(Default)] struct Server { heard: i64 } }
//!
//! impl Handlers for Server {
//!     fn on_message(&mut self, node: &mut Node, from: &str, message: Value) {
//!         self.heard += 1;
//!         node.send(from, &message);
//!     }
//! }
//!
//! fn main() { run(&[role::<Server>("server")], &[]) }
//! ```
//!
//! The same events must have the same effects. Take the time from `node.now()` and random numbers from `node.random`.
//! Use `BTreeMap` and `BTreeSet`: a `HashMap` has another order in each run, so `data!` does not accept it.
#![allow(dead_code)]

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt::{self, Write as _};
use std::fs::File;
use std::io::{BufRead, BufReader, BufWriter, Write};
use std::os::unix::io::FromRawFd;
use std::panic::{self, AssertUnwindSafe};

/// The handlers of a role. A crash resets the struct to its default, and `on_start` runs again.
#[allow(unused_variables)]
pub trait Handlers {
    fn on_start(&mut self, node: &mut Node) {}
    fn on_message(&mut self, node: &mut Node, from: &str, message: Value) {}
    /// A timer has fired. It is no longer set.
    fn on_timer(&mut self, node: &mut Node, name: &str) {}
    /// A client has sent a request. Answer with `respond`, now or later.
    fn on_request(&mut self, node: &mut Node, id: &str, request: Value) {}
}

/// A handler acts through its node.
#[derive(Clone)]
pub struct Node {
    /// The node's name, such as "s1".
    pub id: String,
    /// The names of all other nodes.
    pub peers: Vec<String>,
    pub random: Random,
    now_ms: f64,
    disk: BTreeMap<String, Option<Value>>,
    effects: Vec<Value>,
}

impl Node {
    /// The node's own clock, in milliseconds.
    pub fn now(&self) -> f64 {
        self.now_ms
    }

    /// Sends a message, which may be lost, late or duplicated.
    pub fn send(&mut self, to: &str, message: &impl Json) {
        self.act([("do", "send".into()), ("to", to.into()), ("message", message.encode())])
    }

    /// Sends a message to all peers.
    pub fn broadcast(&mut self, message: &impl Json) {
        self.act([("do", "broadcast".into()), ("message", message.encode())])
    }

    /// Calls `on_timer` after a delay. Replaces a timer of the same name.
    pub fn set_timer(&mut self, name: &str, delay_ms: f64) {
        self.act([("do", "timer".into()), ("name", name.into()), ("delayMs", delay_ms.encode())])
    }

    pub fn cancel_timer(&mut self, name: &str) {
        self.act([("do", "cancel".into()), ("name", name.into())])
    }

    /// Answers a client's request.
    pub fn respond(&mut self, id: &str, response: &impl Json) {
        self.act([("do", "respond".into()), ("id", id.into()), ("response", response.encode())])
    }

    /// Tells the tests that something has happened, as the lab's contract asks.
    pub fn output(&mut self, kind: &str, data: &impl Json) {
        self.act([("do", "output".into()), ("kind", kind.into()), ("data", data.encode())])
    }

    /// Writes a line beside this event in the run's picture.
    pub fn note(&mut self, text: &str) {
        self.act([("do", "note".into()), ("text", text.into())])
    }

    /// Prints a line that appears with a failure.
    pub fn log(&mut self, text: &str) {
        self.act([("do", "log".into()), ("text", text.into())])
    }

    /// Writes to the disk. A crash may lose writes that were not synced.
    pub fn write(&mut self, key: &str, value: &impl Json) {
        self.disk.insert(key.into(), Some(value.encode()));
        self.act([("do", "write".into()), ("key", key.into()), ("value", value.encode())])
    }

    pub fn delete(&mut self, key: &str) {
        self.disk.remove(key);
        self.act([("do", "write".into()), ("key", key.into())])
    }

    /// Makes all writes outlive a crash.
    pub fn sync(&mut self) {
        self.act([("do", "sync".into())])
    }

    /// The value of a key on the disk. A key that a crash tore has none.
    #[track_caller]
    pub fn read<T: Json>(&self, key: &str) -> Option<T> {
        Some(self.disk.get(key)?.as_ref()?.to())
    }

    /// The keys on the disk, sorted. Those that a crash tore are among them.
    pub fn keys(&self) -> Vec<String> {
        self.disk.keys().cloned().collect()
    }

    /// A copy of `content` whose fields `signer` and `signature` are those of this node. Pass them empty.
    #[track_caller]
    pub fn sign<T: Json>(&self, content: &T) -> T {
        let signed = content.encode().with("signer", &self.id).with("signature", "");
        let signature = digest_of(&signed);
        let signed = signed.with("signature", &signature).to();
        assert!(verify(&signed), "sign: {} needs the fields signer and signature", std::any::type_name::<T>());
        signed
    }

    fn act<const N: usize>(&mut self, effect: [(&str, Value); N]) {
        self.effects.push(object(effect))
    }
}

/// Whether the signer has signed exactly this value. Signed values inside it need a check of their own.
pub fn verify(signed: &impl Json) -> bool {
    let value = signed.encode();
    let signature = value.text("signature").to_owned();
    matches!(value.get("signer"), Value::Text(_)) && signature == digest_of(&value.with("signature", ""))
}

/// A short hash of a value's JSON. The order of fields does not matter.
pub fn digest_of(value: &impl Json) -> String {
    let (a, b) = hash(&value.encode());
    let (mut number, mut digest) = (((a >> 12) as u64) << 32 | b as u64, String::from("d"));
    while number > 0 || digest.len() == 1 {
        digest.insert(1, b"0123456789abcdefghijklmnopqrstuvwxyz"[(number % 36) as usize] as char);
        number /= 36;
    }
    digest
}

fn hash(value: &Value) -> (u32, u32) {
    let add = |sum: (u32, u32), key: &str, item: &Value| {
        let (a, b) = mixed(hash(item), key, -2);
        (sum.0.wrapping_add(a), sum.1.wrapping_add(b))
    };
    let sum = match value {
        Value::List(items) => items.iter().enumerate().fold((1, 0), |sum, (at, item)| add(sum, &at.to_string(), item)),
        Value::Object(fields) => fields.iter().fold((2, 0), |sum, (key, item)| add(sum, key, item)),
        Value::Text(text) => return mixed((0x3c6ef372, 0), text, -1),
        Value::Number(number) => return mixed((0x1b873593, 0), &number_text(*number), -1),
        _ => return mixed((0x1b873593, 0), &value.to_string(), -1),
    };
    mixed(sum, "", -3)
}

fn mixed((mut a, mut b): (u32, u32), text: &str, last: i32) -> (u32, u32) {
    for word in text.encode_utf16().map(u32::from).chain([last as u32]) {
        a = (a ^ word).wrapping_mul(0x7feb352d);
        a ^= a >> 15;
        b = b.wrapping_add(a).wrapping_add(word).wrapping_mul(0x846ca68b);
        b ^= b >> 16;
    }
    (a, b)
}

/// A number as JavaScript writes it.
fn number_text(number: f64) -> String {
    match number.abs() {
        size if size == 0.0 => "0".into(),
        size if size < 1e-6 => format!("{:e}", number),
        size if size < 1e21 => number.to_string(),
        _ => format!("{:e}", number).replace('e', "e+"),
    }
}

/// A node's own random numbers. A repeated run draws the same ones.
#[derive(Clone)]
pub struct Random {
    state: u64,
    asks: bool,
}

impl Random {
    /// A number from 0 up to, but not including, 1.
    pub fn fraction(&mut self) -> f64 {
        if self.asks {
            write_line(&object([("ask", "draw".into())]));
            return read_line().get("value").to::<f64>() / (1u64 << 32) as f64;
        }
        // SplitMix64.
        self.state = self.state.wrapping_add(0x9e3779b97f4a7c15);
        let z = (self.state ^ self.state >> 30).wrapping_mul(0xbf58476d1ce4e5b9);
        let z = (z ^ z >> 27).wrapping_mul(0x94d049bb133111eb);
        ((z ^ z >> 31) >> 11) as f64 / (1u64 << 53) as f64
    }

    /// A whole number from `least` to `most`, both included.
    pub fn integer(&mut self, least: i64, most: i64) -> i64 {
        least + (self.fraction() * ((most - least) as f64 + 1.0)) as i64
    }

    pub fn chance(&mut self, probability: f64) -> bool {
        self.fraction() < probability
    }

    /// Puts the items into a random order, in place.
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.integer(0, last as i64) as usize);
        }
    }
}

/// A JSON value. Decode it with `to`.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Value {
    #[default]
    Null,
    Bool(bool),
    Number(f64),
    Text(String),
    List(Vec<Value>),
    Object(Vec<(String, Value)>),
}

impl Value {
    /// Decodes the value, and panics if it does not fit the type.
    #[track_caller]
    pub fn to<T: Json>(&self) -> T {
        match T::decode(self) {
            Some(decoded) => decoded,
            None => panic!("cannot decode {:.200} as {}", self.to_string(), std::any::type_name::<T>()),
        }
    }

    /// A field of an object; `Null` if there is none.
    pub fn get(&self, name: &str) -> &Value {
        match self {
            Value::Object(fields) => fields.iter().find(|field| field.0 == name).map_or(&Value::Null, |field| &field.1),
            _ => &Value::Null,
        }
    }

    /// The field "kind" of an object, or "".
    pub fn kind(&self) -> &str {
        self.text("kind")
    }

    fn with(mut self, name: &str, text: &str) -> Value {
        if let Value::Object(fields) = &mut self {
            fields.retain(|field| field.0 != name);
            fields.push((name.into(), text.into()));
        }
        self
    }

    fn text(&self, name: &str) -> &str {
        match self.get(name) {
            Value::Text(text) => text,
            _ => "",
        }
    }
}

pub fn object<const N: usize>(fields: [(&str, Value); N]) -> Value {
    Value::Object(fields.into_iter().map(|(name, value)| (name.into(), value)).collect())
}

impl From<&str> for Value {
    fn from(text: &str) -> Value {
        Value::Text(text.into())
    }
}

impl From<bool> for Value {
    fn from(flag: bool) -> Value {
        Value::Bool(flag)
    }
}

/// Data that can be sent, written and shown. `data!` implements it.
pub trait Json: Sized {
    fn encode(&self) -> Value;
    fn decode(value: &Value) -> Option<Self>;
}

/// Declares public types with `Clone`, `Debug`, `PartialEq` and `Json`.
///
/// ```ignore
/// data! {
///     // Fixed fields stand in brackets. `= "name"` names a field in JSON, and `?` leaves out a `None`.
///     struct Ask ["kind" = "ask"] { number: i64, pre_vote: Option<bool> = "preVote?" }
///     // A variant has named fields, one value, or nothing. It is sent with its name as "kind".
///     // One value is sent alone, unless it would arrive as another variant.
///     enum Message { Ask(Ask), Reply { for_ms: f64 = "forMs" }, Tick }
///     #[derive(Default)]
///     enum Role { #[default] Follower, Leader }
///     // The lab's unions always send the value alone. Decoding takes the first variant that fits.
///     enum Response [untagged] { Echoed(Echoed), Count(Count) }
/// }
/// ```
macro_rules! data {
    () => {};
    (@first $first:tt $second:ty) => { $first };
    ($(#[$meta:meta])* $_vis:vis struct $name:ident $([$($key:literal = $fixed:literal),*])? {
        $($(#[$field_meta:meta])* $_field_vis:vis $field:ident: $type:ty $(= $json:literal)?),* $(,)?
    } $($rest:tt)*) => {
        #[derive(Clone, Debug, PartialEq)]
        $(#[$meta])*
        pub struct $name { $($(#[$field_meta])* pub $field: $type),* }
        impl $crate::netsplit::Json for $name {
            fn encode(&self) -> $crate::netsplit::Value {
                $crate::netsplit::struct_value(vec![
                    $($(($key, $fixed.into()),)*)?
                    $(([$($json,)? stringify!($field)][0], $crate::netsplit::Json::encode(&self.$field)),)*
                ])
            }
            fn decode(value: &$crate::netsplit::Value) -> Option<Self> {
                use $crate::netsplit::Value;
                if !matches!(value, Value::Object(_)) $($(|| *value.get($key) != Value::from($fixed))*)? {
                    return None;
                }
                Some($name { $($field: $crate::netsplit::Json::decode(
                    value.get([$($json,)? stringify!($field)][0].trim_end_matches('?')),
                )?),* })
            }
        }
        data! { $($rest)* }
    };
    ($(#[$meta:meta])* $_vis:vis enum $name:ident [untagged] {
        $($(#[$variant_meta:meta])* $variant:ident($type:ty)),+ $(,)?
    } $($rest:tt)*) => {
        #[derive(Clone, Debug, PartialEq)]
        $(#[$meta])*
        pub enum $name { $($(#[$variant_meta])* $variant($type)),+ }
        impl $crate::netsplit::Json for $name {
            fn encode(&self) -> $crate::netsplit::Value {
                match self { $(Self::$variant(inner) => $crate::netsplit::Json::encode(inner)),+ }
            }
            fn decode(value: &$crate::netsplit::Value) -> Option<Self> {
                None$(.or_else(|| $crate::netsplit::Json::decode(value).map(Self::$variant)))+
            }
        }
        data! { $($rest)* }
    };
    ($(#[$meta:meta])* $_vis:vis enum $name:ident { $($(#[$variant_meta:meta])* $variant:ident),+ $(,)? } $($rest:tt)*) => {
        #[derive(Clone, Copy, Debug, PartialEq)]
        $(#[$meta])*
        pub enum $name { $($(#[$variant_meta])* $variant),+ }
        impl $crate::netsplit::Json for $name {
            fn encode(&self) -> $crate::netsplit::Value {
                match self { $(Self::$variant => stringify!($variant).into()),+ }
            }
            fn decode(value: &$crate::netsplit::Value) -> Option<Self> {
                [$(Self::$variant),+].into_iter().find(|variant| $crate::netsplit::Json::encode(variant) == *value)
            }
        }
        data! { $($rest)* }
    };
    ($(#[$meta:meta])* $_vis:vis enum $name:ident {
        $($(#[$variant_meta:meta])* $variant:ident
            $({ $($(#[$field_meta:meta])* $field:ident: $type:ty $(= $json:literal)?),* $(,)? })? $(($inner:ty))?),+ $(,)?
    } $($rest:tt)*) => {
        #[derive(Clone, Debug, PartialEq)]
        $(#[$meta])*
        pub enum $name { $($(#[$variant_meta])* $variant $({ $($(#[$field_meta])* $field: $type),* })? $(($inner))?),+ }
        #[allow(unreachable_code)]
        impl $crate::netsplit::Json for $name {
            fn encode(&self) -> $crate::netsplit::Value {
                use $crate::netsplit::{variant_value, Json};
                match self {$(
                    Self::$variant { $($($field),*)? $(0: data!(@first inner $inner))? } => {
                        $(return variant_value(stringify!($variant), match <$inner>::encode(inner) {
                            // A null would arrive as the `None` of an `Option` around this enum.
                            alone if alone != $crate::netsplit::Value::Null
                                && Self::decode(&alone).as_ref() == Some(self) => return alone,
                            value => vec![("value", value)],
                        });)?
                        variant_value(stringify!($variant), vec![
                            $($(([$($json,)? stringify!($field)][0], Json::encode($field))),*)?
                        ])
                    }
                ),+}
            }
            fn decode(value: &$crate::netsplit::Value) -> Option<Self> {
                use $crate::netsplit::Json;
                let by_kind = || match value.kind() {
                    $(stringify!($variant) => Some(Self::$variant {
                        $($($field: Json::decode(value.get([$($json,)? stringify!($field)][0].trim_end_matches('?')))?),*)?
                        $(0: <$inner>::decode(value.get("value"))?)?
                    }),)+
                    _ => None,
                };
                by_kind()$($(.or_else(|| <$inner>::decode(value).map(Self::$variant)))?)+
            }
        }
        data! { $($rest)* }
    };
}

/// A role's name, and the function that makes its nodes.
pub struct NodeMaker(&'static str, fn() -> Box<dyn Hosted>);

pub fn role<T: Handlers + Json + Clone + Default + 'static>(name: &'static str) -> NodeMaker {
    NodeMaker(name, || Box::new(T::default()))
}

/// A function that the lab's contract names.
pub type Function = (&'static str, fn(&[Value]) -> Value);

/// Hosts the nodes until the input ends.
pub fn run(roles: &[NodeMaker], functions: &[Function]) {
    let print_panic = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        PANIC_PLACE.with(|place| place.replace(info.location().map_or(String::new(), |at| at.to_string())));
        print_panic(info);
    }));
    let mut nodes = Nodes::new();
    loop {
        write_line(&answer(&read_line(), &mut nodes, roles, functions));
    }
}

// The rest of this file speaks the protocol, and reads and writes JSON.

trait Hosted: Handlers {
    fn state(&self) -> Value;
    fn copy(&self) -> Box<dyn Hosted>;
}

impl<T: Handlers + Json + Clone + 'static> Hosted for T {
    fn state(&self) -> Value {
        self.encode()
    }
    fn copy(&self) -> Box<dyn Hosted> {
        Box::new(self.clone())
    }
}

type Nodes = BTreeMap<u64, (Box<dyn Hosted>, Node)>;

fn answer(line: &Value, nodes: &mut Nodes, roles: &[NodeMaker], functions: &[Function]) -> Value {
    for over in line.get("forget").to::<Option<Vec<u64>>>().unwrap_or_default() {
        nodes.remove(&over);
    }
    let number = || line.get("node").to::<u64>();
    let answered = attempt(|| match line.text("type") {
        "hello" => parse(r#"{"protocol":1,"copies":true,"asksDraws":true,"language":"rust"}"#).unwrap(),
        "state" => object([("state", nodes[&number()].0.state())]),
        "copy" => {
            let (handlers, node) = &nodes[&line.get("of").to::<u64>()];
            let copy = (handlers.copy(), node.clone());
            nodes.insert(number(), copy);
            object([])
        }
        "call" => match functions.iter().find(|function| function.0 == line.text("name")) {
            Some(function) => object([("result", function.1(&line.get("args").to::<Vec<Value>>()))]),
            None => panic!("run() got no function {}", line.text("name")),
        },
        "start" => {
            let role = roles.iter().find(|role| role.0 == line.text("role"));
            let role = role.unwrap_or_else(|| panic!("run() got no node for the role {}", line.text("role")));
            let readable = line.get("disk").to::<BTreeMap<String, Value>>().into_iter();
            let damaged = line.get("damaged").to::<Option<Vec<String>>>().unwrap_or_default().into_iter();
            let node = Node {
                id: line.get("id").to(),
                peers: line.get("peers").to(),
                random: Random { state: line.get("seed").to(), asks: *line.get("asksDraws") == true.into() },
                now_ms: 0.0,
                disk: readable.map(|(key, value)| (key, Some(value))).chain(damaged.map(|key| (key, None))).collect(),
                effects: vec![],
            };
            handle(line, nodes.entry(number()).or_insert((role.1(), node)))
        }
        _ => handle(line, nodes.get_mut(&number()).expect("the node has started")),
    });
    answered.unwrap_or_else(|error| object([("error", error)]))
}

fn handle(line: &Value, (handlers, node): &mut (Box<dyn Hosted>, Node)) -> Value {
    node.now_ms = line.get("nowMs").to();
    let handled = attempt(|| match line.text("type") {
        "start" => handlers.on_start(node),
        "message" => handlers.on_message(node, line.text("from"), line.get("message").clone()),
        "timer" => handlers.on_timer(node, line.text("name")),
        _ => handlers.on_request(node, line.text("id"), line.get("request").clone()),
    });
    let effects = Value::List(std::mem::take(&mut node.effects));
    struct_value(vec![("effects", effects), ("error?", handled.err().unwrap_or_default())])
}

/// Turns a panic into the "error" of an answer.
fn attempt<T>(work: impl FnOnce() -> T) -> Result<T, Value> {
    panic::catch_unwind(AssertUnwindSafe(work)).map_err(|thrown| {
        let text = thrown.downcast_ref::<String>().map(String::as_str).or(thrown.downcast_ref::<&str>().copied());
        let message = format!("panic: {}", text.unwrap_or("without a message"));
        object([("message", Value::Text(message)), ("trace", Value::Text(PANIC_PLACE.with(RefCell::take)))])
    })
}

extern "C" {
    fn dup(fd: i32) -> i32;
    fn dup2(fd: i32, to: i32) -> i32;
}

thread_local! {
    static PANIC_PLACE: RefCell<String> = RefCell::default();
    // The standard output is for answers, so `println!` writes to the error output.
    // SAFETY: `dup` returns new descriptors, which only these files own.
    static CHANNEL: RefCell<(BufReader<File>, BufWriter<File>)> = unsafe {
        let (input, output) = (File::from_raw_fd(dup(0)), File::from_raw_fd(dup(1)));
        dup2(2, 1);
        RefCell::new((BufReader::new(input), BufWriter::new(output)))
    };
}

fn read_line() -> Value {
    let mut text = String::new();
    let read = CHANNEL.with(|channel| {
        let (input, output) = &mut *channel.borrow_mut();
        // One write answers a whole batch of lines.
        if input.buffer().is_empty() {
            output.flush()?;
        }
        input.read_line(&mut text)
    });
    if read.unwrap_or(0) == 0 {
        std::process::exit(0);
    }
    parse(text.trim_end()).expect("a line is JSON without spaces")
}

fn write_line(value: &Value) {
    // The text of a `print!` belongs to this answer, also without a line end.
    std::io::stdout().flush().ok();
    CHANNEL.with(|channel| writeln!(channel.borrow_mut().1, "{}", value)).expect("Netsplit reads the answers")
}

#[doc(hidden)]
pub fn struct_value(mut fields: Vec<(&str, Value)>) -> Value {
    fields.retain(|(name, value)| !(name.ends_with('?') && *value == Value::Null));
    Value::Object(fields.into_iter().map(|(name, value)| (name.trim_end_matches('?').into(), value)).collect())
}

#[doc(hidden)]
pub fn variant_value(name: &str, mut fields: Vec<(&str, Value)>) -> Value {
    assert!(fields.iter().all(|field| field.0 != "kind"), "rename the field kind of {}: JSON has the variant's name there", name);
    fields.insert(0, ("kind", name.into()));
    struct_value(fields)
}

impl Json for Value {
    fn encode(&self) -> Value {
        self.clone()
    }
    fn decode(value: &Value) -> Option<Self> {
        Some(value.clone())
    }
}

macro_rules! json_scalars {
    ($($type:ty: $variant:ident),*) => {$(
        impl Json for $type {
            fn encode(&self) -> Value { Value::$variant(self.clone()) }
            fn decode(value: &Value) -> Option<Self> {
                if let Value::$variant(inner) = value { Some(inner.clone()) } else { None }
            }
        }
    )*};
}
json_scalars!(bool: Bool, String: Text);

// Netsplit's numbers are finite doubles. Other numbers travel as text, so that they arrive unchanged.
macro_rules! json_numbers {
    ($($type:ty: $exact_below:expr),*) => {$(
        impl Json for $type {
            fn encode(&self) -> Value {
                let number = *self as f64;
                if number.abs() < $exact_below { Value::Number(number) } else { Value::Text(self.to_string()) }
            }
            fn decode(value: &Value) -> Option<Self> {
                match value {
                    Value::Number(number) if *number as $type as f64 == *number => Some(*number as $type),
                    Value::Text(text) => text.parse().ok().filter(|number: &$type| number.encode() == *value),
                    _ => None,
                }
            }
        }
    )*};
}
const EXACT: f64 = (1u64 << 53) as f64;
json_numbers!(f64: f64::INFINITY, i32: EXACT, i64: EXACT, u8: EXACT, u32: EXACT, u64: EXACT, usize: EXACT);

macro_rules! json_lists {
    ($($list:ident $(: $bound:ident)?),*) => {$(
        impl<T: Json $(+ $bound)?> Json for $list<T> {
            fn encode(&self) -> Value { Value::List(self.iter().map(T::encode).collect()) }
            fn decode(value: &Value) -> Option<Self> {
                if let Value::List(items) = value { items.iter().map(T::decode).collect() } else { None }
            }
        }
    )*};
}
json_lists!(Vec, VecDeque, BTreeSet: Ord);

impl<T: Json> Json for Option<T> {
    fn encode(&self) -> Value {
        self.as_ref().map_or(Value::Null, T::encode)
    }
    fn decode(value: &Value) -> Option<Self> {
        if *value == Value::Null {
            Some(None)
        } else {
            T::decode(value).map(Some)
        }
    }
}

impl<A: Json, B: Json> Json for (A, B) {
    fn encode(&self) -> Value {
        Value::List(vec![self.0.encode(), self.1.encode()])
    }
    fn decode(value: &Value) -> Option<Self> {
        match value {
            Value::List(items) if items.len() == 2 => Some((A::decode(&items[0])?, B::decode(&items[1])?)),
            _ => None,
        }
    }
}

/// A key that is no string is written as its JSON text.
impl<K: Json + Ord, V: Json> Json for BTreeMap<K, V> {
    fn encode(&self) -> Value {
        let name = |key: &K| match key.encode() {
            Value::Text(text) => text,
            other => other.to_string(),
        };
        Value::Object(self.iter().map(|(key, value)| (name(key), value.encode())).collect())
    }
    fn decode(value: &Value) -> Option<Self> {
        let key = |name: &str| K::decode(&name.into()).or_else(|| K::decode(&parse(name)?));
        match value {
            Value::Object(fields) => fields.iter().map(|(name, item)| Some((key(name)?, V::decode(item)?))).collect(),
            _ => None,
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let comma = |index| if index == 0 { "" } else { "," };
        match self {
            Value::Null => out.write_str("null"),
            Value::Bool(flag) => write!(out, "{}", flag),
            Value::Number(number) => write!(out, "{}", number),
            Value::Text(text) => quote(text, out),
            Value::List(items) => {
                out.write_char('[')?;
                for (index, item) in items.iter().enumerate() {
                    write!(out, "{}{}", comma(index), item)?;
                }
                out.write_char(']')
            }
            Value::Object(fields) => {
                out.write_char('{')?;
                for (index, (name, item)) in fields.iter().enumerate() {
                    out.write_str(comma(index))?;
                    quote(name, out)?;
                    write!(out, ":{}", item)?;
                }
                out.write_char('}')
            }
        }
    }
}

fn quote(mut text: &str, out: &mut fmt::Formatter) -> fmt::Result {
    out.write_char('"')?;
    while let Some(at) = text.bytes().position(|byte| byte < b' ' || byte == b'"' || byte == b'\\') {
        write!(out, "{}\\u{:04x}", &text[..at], text.as_bytes()[at])?;
        text = &text[at + 1..];
    }
    write!(out, "{}\"", text)
}

/// Parses JSON as Netsplit writes it: without spaces between its tokens.
fn parse(text: &str) -> Option<Value> {
    Parser { rest: text }.value()
}

struct Parser<'a> {
    rest: &'a str,
}

impl<'a> Parser<'a> {
    fn take(&mut self, bytes: usize) -> Option<&'a str> {
        let taken = self.rest.get(..bytes)?;
        self.rest = &self.rest[bytes..];
        Some(taken)
    }

    fn skip(&mut self, token: char) -> bool {
        self.rest.starts_with(token) && self.take(1).is_some()
    }

    fn value(&mut self) -> Option<Value> {
        if self.skip('"') {
            return self.text().map(Value::Text);
        }
        if self.skip('[') {
            let mut items = vec![];
            while !self.skip(']') {
                items.push(self.value()?);
                self.skip(',');
            }
            return Some(Value::List(items));
        }
        if self.skip('{') {
            let mut fields = vec![];
            while self.skip('"') {
                let name = self.text()?;
                self.skip(':');
                fields.push((name, self.value()?));
                self.skip(',');
            }
            return self.skip('}').then_some(Value::Object(fields));
        }
        match self.take(self.rest.find([',', ']', '}']).unwrap_or(self.rest.len()))? {
            "null" => Some(Value::Null),
            "true" => Some(Value::Bool(true)),
            "false" => Some(Value::Bool(false)),
            number => number.parse().ok().map(Value::Number),
        }
    }

    /// Reads a string after its opening quote.
    fn text(&mut self) -> Option<String> {
        let mut text = String::new();
        loop {
            text += self.take(self.rest.bytes().position(|byte| byte == b'"' || byte == b'\\')?)?;
            if self.take(1)? == "\"" {
                return Some(text);
            }
            text.push(match self.take(1)? {
                "n" => '\n',
                "r" => '\r',
                "t" => '\t',
                "b" => '\u{8}',
                "f" => '\u{c}',
                // Netsplit escapes only control codes and lone surrogates, never a pair.
                "u" => char::from_u32(u32::from_str_radix(self.take(4)?, 16).ok()?).unwrap_or('\u{fffd}'),
                other => other.chars().next()?,
            });
        }
    }
}
