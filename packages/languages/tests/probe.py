"""Uses the parts of the library that first-contact does not need."""

from contract import AppendEntries
from netsplit import Node, digest_of, run


class Probe(Node):
    def on_start(self):
        self.starts = self.read("starts", 0) + 1
        if self.keys() and self.starts == 1:
            self.note("torn")
        self.write("starts", self.starts)
        self.sync()

    def on_message(self, sender, message):
        self.random.shuffle(message)
        self.send(sender, message)

    def on_request(self, id, request):
        self.respond(id, [self.starts, self.random.randint(0, 3)])


run({"probe": Probe}, {"same": lambda message: AppendEntries(**message), "first": lambda texts: texts[0], "digest": digest_of})
