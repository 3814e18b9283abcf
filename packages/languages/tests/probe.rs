//! Uses the parts of the library that first-contact does not need.
#[macro_use]
mod netsplit;
mod contract;

use netsplit::{Handlers, Json, Node, Value};

data! {
    #[derive(Default)]
    enum Role { #[default] Follower, Leader }
    #[derive(Default)]
    struct Probe { starts: i64, role: Role }

    pub struct Number { pub number: i64 }
    pub enum Sent { Tick, Ask { number: i64, last: Option<i64> }, Ping(Number), Pong(Number), Low(i64), High(i64) }
    pub enum Held { Wait { for_ms: Option<i64> = "forMs?" }, Maybe(Option<i64>) }
}

/// Whether each variant arrives as itself, and its JSON.
fn variants() -> Vec<(bool, Value)> {
    let one = || Number { number: 1 };
    [Sent::Tick, Sent::Ask { number: 1, last: None }, Sent::Ping(one()), Sent::Pong(one()), Sent::Low(1), Sent::High(1)]
        .map(|sent| (sent.encode().to::<Sent>() == sent, sent.encode()))
        .to_vec()
}

/// The same for variants inside an `Option`.
fn held() -> Vec<(bool, Value)> {
    [Held::Wait { for_ms: Some(1) }, Held::Wait { for_ms: None }, Held::Maybe(None)]
        .map(Some)
        .map(|held| (held.encode().to::<Option<Held>>() == held, held.encode()))
        .to_vec()
}

impl Handlers for Probe {
    fn on_start(&mut self, node: &mut Node) {
        println!("printing does not break the protocol");
        self.starts = node.read("starts").unwrap_or(0) + 1;
        if !node.keys().is_empty() && self.starts == 1 {
            node.note("torn");
        }
        node.write("starts", &self.starts);
        node.sync();
    }

    fn on_message(&mut self, node: &mut Node, from: &str, message: Value) {
        let mut list = message.to::<Vec<i64>>();
        node.random.shuffle(&mut list);
        node.send(from, &list);
    }

    fn on_request(&mut self, node: &mut Node, id: &str, _: Value) {
        let drawn = node.random.integer(0, 3);
        node.respond(id, &(self.starts, drawn));
    }
}

fn main() {
    netsplit::run(
        &[netsplit::role::<Probe>("probe")],
        &[
            ("same", |args| args[0].to::<contract::AppendEntries>().encode()),
            ("variants", |_| variants().encode()),
            ("held", |_| held().encode()),
            ("digest", |args| netsplit::digest_of(&args[0]).encode()),
            ("first", |args| args[0].to::<Vec<String>>()[0].encode()),
        ],
    )
}
