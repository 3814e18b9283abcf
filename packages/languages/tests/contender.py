"""Part C of lab lamport-clocks, with a translation of the given links."""

from netsplit import Node, run

RESEND, CONFIRM = "link: resend to ", "link: confirm to "


class LinkedNode(Node):
    def on_start(self):
        self.links = {peer: dict(waiting=[], confirmed=0, delivered=0, owes=False) for peer in self.peers}

    def transmit(self, to, payload):
        link = self.links[to]
        link["waiting"].append(payload)
        self.send(to, {"kind": "data", "number": link["confirmed"] + len(link["waiting"]), "payload": payload})
        if len(link["waiting"]) == 1:
            self.set_timer(RESEND + to, 40)

    def on_message(self, sender, message):
        link = self.links[sender]
        if message["kind"] == "ack":
            return self.confirmed(sender, link, message["below"] - 1)
        if not link["owes"]:
            self.set_timer(CONFIRM + sender, 5)
        link["owes"] = True
        if message["number"] == link["delivered"] + 1:
            link["delivered"] = message["number"]
            self.on_delivery(sender, message["payload"])

    def confirmed(self, to, link, up_to):
        if up_to <= link["confirmed"]:
            return
        del link["waiting"][:up_to - link["confirmed"]]
        link["confirmed"] = up_to
        if link["waiting"]:
            self.set_timer(RESEND + to, 40)
        else:
            self.cancel_timer(RESEND + to)

    def on_timer(self, name):
        to = name.split()[-1]
        link = self.links.get(to)
        if name.startswith(CONFIRM):
            link["owes"] = False
            self.send(to, {"kind": "ack", "below": link["delivered"] + 1})
        elif name.startswith(RESEND):
            for at, payload in enumerate(link["waiting"]):
                self.send(to, {"kind": "data", "number": link["confirmed"] + 1 + at, "payload": payload})
            self.set_timer(name, 40)
        else:
            self.on_alarm()


class Contender(LinkedNode):
    def on_start(self):
        super().on_start()
        self.time, self.queue, self.heard, self.users, self.inside = 0, [], {}, [], False

    def tell(self, peers, kind):
        self.time += 1
        for peer in peers:
            self.transmit(peer, {"kind": kind, "time": self.time})

    def on_request(self, id, request):
        self.tell(self.peers, "request")
        self.queue.append([self.time, self.id])
        self.users.append([id, request["forMs"]])
        self.enter_if_granted()

    def on_delivery(self, sender, message):
        self.time = max(self.time, message["time"]) + 1
        self.heard[sender] = message["time"]
        first_of_sender = min((stamp for stamp in self.queue if stamp[1] == sender), default=None)
        if message["kind"] == "request":
            self.queue.append([message["time"], sender])
            self.tell([sender], "acknowledge")
        elif message["kind"] == "release" and first_of_sender:
            self.queue.remove(first_of_sender)
        self.enter_if_granted()

    def on_alarm(self):
        self.queue.remove([self.inside, self.id])
        self.output("left", {"time": self.inside})
        self.inside = False
        self.tell(self.peers, "release")
        self.respond(self.users.pop(0)[0], {"kind": "used"})
        self.enter_if_granted()

    def enter_if_granted(self):
        time, process = min(self.queue, default=[0, None])
        if not self.inside and process == self.id and all(self.heard.get(peer, 0) > time for peer in self.peers):
            self.inside = time
            self.output("entered", {"time": time})
            self.set_timer("leave", self.users[0][1])


run({"contender": Contender})
