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
            ("digest", |args| netsplit::digest_of(&args[0]).encode()),
            ("first", |args| args[0].to::<Vec<String>>()[0].encode()),
        ],
    )
}
