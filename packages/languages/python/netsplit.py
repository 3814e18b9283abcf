"""Nodes of a Netsplit cluster in Python 3.8 or newer: one file, no packages.

    from netsplit import Node, run

    class Server(Node):
        def on_message(self, sender, message):
            self.send(sender, message)

    run({"server": Server})

Netsplit starts the program, tells it of events, and performs what the handlers ask for. Everything that a node does has to
follow from its events: take the time from `self.now()`, and random numbers from `self.random`.
"""

import _thread
import builtins
import collections.abc
import copy
import decimal
import enum
import faulthandler
import functools
import io
import itertools
import json
import math
import numbers
import os
import pickle
import random
import struct
import sys
import time
import traceback
import types

PROTOCOL = 1

_encode = json.JSONEncoder(allow_nan=False, separators=(",", ":")).encode


class _NoValue:
    """Marks a key on the disk that cannot be read. None is a value like any other."""


def _text(value, what):
    if not isinstance(value, str):
        raise TypeError(f"{what} must be a string, not {value!r}")
    return value


class Node:
    """A node of the cluster. Its fields are its memory: a crash empties them, and `on_start` begins anew."""

    #: The node's name, such as "s1".
    id = ""
    #: The names of all other nodes.
    peers = ()
    #: A `random.Random` of this node's own. A recorded run draws the same numbers again.
    random = None

    # Handlers: override those that you need.

    def on_start(self):
        """The node begins, or begins again after a crash."""

    def on_message(self, sender, message):
        """A message has come."""

    def on_timer(self, name):
        """A timer has fired. It is no longer set."""

    def on_request(self, id, request):
        """A client asks for something. Answer with `respond(id, …)`, now or later."""

    # What a handler can do.

    def now(self):
        """The node's own clock, in milliseconds."""
        return self._netsplit.now_ms if self._netsplit else 0

    def send(self, to, message):
        """Send a message: dicts, lists, strings, numbers, True, False and None. It may be lost, late, or come twice."""
        _do(self, "send", to=_text(to, "the receiver"), message=message)

    def broadcast(self, message):
        """Send a message to all peers."""
        _do(self, "broadcast", message=message)

    def set_timer(self, name, delay_ms):
        """Call `on_timer(name)` after a delay. A timer of the same name is replaced."""
        _do(self, "timer", name=_text(name, "the name of a timer"), delayMs=delay_ms)

    def cancel_timer(self, name):
        _do(self, "cancel", name=_text(name, "the name of a timer"))

    def respond(self, id, response):
        """Answer a client's request."""
        _do(self, "respond", id=_text(id, "the id of a request"), response=response)

    def output(self, kind, data):
        """Tell the world that something has happened, as the lab's contract asks."""
        _do(self, "output", kind=kind, data=data)

    def note(self, text):
        """Write a line beside this event in the run's picture."""
        _do(self, "note", text=text)

    def write(self, key, value):
        """Write to the disk. A crash may lose what was not synced."""
        self._netsplit.disk[key] = json.loads(json.dumps(value))
        _do(self, "write", key=_text(key, "a key on the disk"), value=value)

    def delete(self, key):
        self._netsplit.disk.pop(key, None)
        _do(self, "write", key=_text(key, "a key on the disk"))

    def sync(self):
        """Make all writes outlive a crash."""
        _do(self, "sync")

    def read(self, key, default=None):
        """What the disk has under a key. A key that a crash tore gives the default, as a missing one does."""
        value = self._netsplit.disk.get(key, _NoValue)
        return copy.deepcopy(default if value is _NoValue else value)

    def keys(self):
        """The keys that the disk has. Those that a crash tore are among them."""
        return list(self._netsplit.disk)

    # One name for all that the library keeps, so that a node is free to use any other.
    _netsplit = None


class _Life:
    """The library's data of a node, from its start to its crash."""

    #: A list while a handler runs.
    effects = None
    now_ms = 0
    #: Why the node cannot go on, if it is a copy that failed.
    not_copied = None

    def __init__(self, node, disk):
        self.id_and_peers = {"id": node.id, "peers": node.peers}
        self.draws = node.random
        self.disk = disk


def _do(node, what, **details):
    life = node._netsplit
    if life is None or life.effects is None:
        raise RuntimeError(f"{what}: a node can act only while one of its handlers runs")
    # Written out at once: a list that changes after it was sent must not change the message.
    try:
        life.effects.append(_encode({"do": what, **details}))
    except (TypeError, ValueError) as error:
        allowed = "dicts, lists, strings, finite numbers, True, False and None"
        raise TypeError(f"{what} takes {allowed}: {error}") from None


class Replica(Node):
    """A server of a group with a replicated log. All servers of the group get the same entries in the same order.

    A server that restarts gets them all again. Make your fields in `__init__`. `on_start`, `on_message` and `on_timer` are
    taken: they read the log.
    """

    def on_entry(self, entry):
        """The next entry of the log."""

    def on_message_from(self, sender, message):
        """A message that is not from the log."""

    def on_tick(self):
        """Called every 50 milliseconds."""

    def append(self, entry):
        """Append an entry to the group's log. It may be lost. If you append it again, it may come back twice."""
        self.send("l1", {"kind": "append-to-log", "entry": entry})

    def on_start(self):
        """Begins to read the log. An override must call `super().on_start()`."""
        self.entries_read = 0
        self.on_timer("tick")

    def on_message(self, sender, message):
        if sender != "l1":
            self.on_message_from(sender, message)
        elif message["after"] > self.entries_read:
            # A message before this one was lost, or comes later.
            self._read_log()
        else:
            for entry in message["entries"][self.entries_read - message["after"] :]:
                self.entries_read += 1
                self.on_entry(entry)

    def on_timer(self, name):
        self.set_timer("tick", 50)
        self._read_log()
        self.on_tick()

    def _read_log(self):
        self.send("l1", {"kind": "read-log", "after": self.entries_read})


def sign(content):
    """A copy of a dict with two more keys: "signer", the node whose handler runs, and "signature"."""
    if _output.node is None:
        raise RuntimeError("a node can sign only while one of its handlers runs")
    signed = {**content, "signer": _output.node.id, "signature": ""}
    return {**signed, "signature": digest_of(signed)}


def verify(signed):
    """Whether the signer has signed exactly this dict. Signed dicts inside it need a check of their own."""
    if not isinstance(signed, dict) or not isinstance(signed.get("signer"), str):
        return False
    return signed.get("signature") == digest_of({**signed, "signature": ""})


def digest_of(value):
    """A short hash of a JSON value. The order of a dict's keys does not matter."""
    a, b = _hash(_encode(value))
    number, digits = a >> 12 << 32 | b, ""
    while number or not digits:
        number, digit = divmod(number, 36)
        digits = "0123456789abcdefghijklmnopqrstuvwxyz"[digit] + digits
    return "d" + digits


# Python mixes slowly, and nodes check the same signed parts again and again.
@functools.lru_cache(maxsize=4096)
def _hash(text):
    value = json.loads(text)
    if isinstance(value, str):
        return _mixed(0x3C6EF372, 0, value, -1)
    if not isinstance(value, (list, dict)):
        return _mixed(0x1B873593, 0, _number_text(value) if type(value) in (int, float) else text, -1)
    start, items = (1, enumerate(value)) if isinstance(value, list) else (2, value.items())
    parts = [_mixed(*_hash(_encode(item)), str(key), -2) for key, item in items]
    return _mixed(start + sum(a for a, _ in parts), sum(b for _, b in parts), "", -3)


def _mixed(a, b, text, last):
    units = text.encode("utf-16-le", "surrogatepass")
    for word in (*struct.unpack(f"<{len(units) // 2}H", units), last):
        a = (a ^ word) * 0x7FEB352D & 0xFFFFFFFF
        a ^= a >> 15
        b = (b + a + word) * 0x846CA68B & 0xFFFFFFFF
        b ^= b >> 16
    return a, b


def _number_text(number):
    """A number as JavaScript writes it."""
    if number == 0:
        return "0"
    return format(decimal.Decimal(repr(float(number))).normalize(), "f" if 1e-6 <= abs(number) < 1e21 else "e")


class _OutputBytes(io.RawIOBase):
    """For programs that wrap `sys.stdout.buffer` to choose its encoding."""

    def writable(self):
        return True

    def write(self, data):
        _output.write(bytes(data).decode(errors="replace"))
        return len(data)


class _Output:
    """Takes what the program prints: its standard output belongs to Netsplit."""

    encoding = "utf-8"

    def __init__(self):
        self.node = None
        self.buffer = _OutputBytes()
        self._line = ""

    def write(self, text):
        *lines, self._line = (self._line + text).split("\n")
        for line in lines:
            if self.node is None:
                print(line, file=sys.stderr, flush=True)
            else:
                _do(self.node, "log", text=line)
        return len(text)

    def flush(self):
        pass

    def isatty(self):
        return False

    def reconfigure(self, **settings):
        pass

    def end_line(self):
        if isinstance(sys.stdout, io.TextIOWrapper):
            sys.stdout.flush()
        if self._line:
            self.write("\n")


# What is printed before `run` goes to the error output.
_output = _Output()
_channel, sys.stdout = sys.stdout, _output


def _read_lines():
    begun = []
    while True:
        # One write answers a whole batch of lines.
        _channel.flush()
        chunk = sys.stdin.buffer.read1(65536)
        if not chunk:
            return
        *lines, rest = chunk.split(b"\n")
        for line in lines:
            yield json.loads(b"".join([*begun, line]).decode())
            begun = []
        begun.append(rest)


_lines = _read_lines()


class _AskedRandom(random.Random):
    """Asks Netsplit for each number, so that a search can try every choice."""

    def random(self):
        _channel.write('{"ask":"draw"}\n')
        return next(_lines)["value"] / 2**32

    def getrandbits(self, bits):
        return self._randbelow(2**bits)

    def _randbelow(self, limit):
        return int(self.random() * limit)

    def __deepcopy__(self, memo):
        return self


class _Copier(pickle.Pickler):
    """Copies a node. `copy.deepcopy` is slower, and would let a lambda in the copy act on the original."""

    #: What the copy shares with the original. A pickle has only places in this list.
    shared = []

    @classmethod
    def copy(cls, value):
        file = io.BytesIO()
        try:
            cls(file, pickle.HIGHEST_PROTOCOL).dump(value)
            file.seek(0)
            return _CopyReader(file).load()
        finally:
            cls.shared.clear()

    def persistent_id(self, value):
        return id(value) if id(value) in _constants else None

    def reducer_override(self, value):
        if value is _shared:
            return NotImplemented
        if isinstance(value, types.MethodType):
            return types.MethodType, (value.__func__, value.__self__)
        if isinstance(value, types.CellType):
            return types.CellType, (), _contents(value), None, None, _fill
        if isinstance(value, types.FunctionType) and "<" in value.__qualname__:
            defaults = (value.__defaults__, value.__kwdefaults__)
            return _function, (self._share(value), value.__closure__, *defaults)
        if isinstance(value, (type, types.FunctionType, types.ModuleType, enum.Enum)) or type(value) is object:
            return _shared, (self._share(value),)
        # Every queue.Queue has a lock. No handler runs during a copy, so it is free.
        if type(value) in _LOCKS:
            return _LOCKS[type(value)], ()
        # From Python 3.14 on, a counter tells its numbers only in its text.
        if type(value) is itertools.count:
            return itertools.count, tuple(json.loads(f"[{repr(value)[len('count(') : -1]}]"))
        if hasattr(value, "__deepcopy__"):
            return _shared, (self._share(copy.deepcopy(value)),)
        return NotImplemented

    def _share(self, value):
        self.shared.append(value)
        return len(self.shared) - 1


class _CopyReader(pickle.Unpickler):
    def persistent_load(self, key):
        return _constants[key]


_LOCKS = {_thread.LockType: _thread.allocate_lock, _thread.RLock: _thread.RLock}

#: The program's constants, by their ids. A copy shares them, so that `self.role is LEADER` stays true.
_constants = {}


def _note_constants(values, modules):
    """Finds texts, and objects of the program's classes, in its modules and classes. A node may change a list, so none is shared."""
    for value in values:
        if id(value) in _constants:
            continue
        if isinstance(value, type) and value.__module__ in modules:
            _constants[id(value)] = value
            _note_constants((item for name, item in vars(value).items() if not name.endswith("__")), modules)
        elif type(value) is tuple:
            _note_constants(value, modules)
        elif type(value) is str or type(value).__module__ in modules:
            _constants[id(value)] = value


def _shared(place):
    return _Copier.shared[place]


def _contents(cell):
    """A list with the value of a closure's variable, which may have none yet."""
    try:
        return [cell.cell_contents]
    except ValueError:
        return []


def _fill(cell, contents):
    for value in contents:
        cell.cell_contents = value


def _function(place, closure, defaults, keyword_defaults):
    old = _shared(place)
    new = types.FunctionType(old.__code__, old.__globals__, old.__name__, defaults, closure)
    new.__qualname__, new.__kwdefaults__ = old.__qualname__, keyword_defaults
    new.__dict__.update(old.__dict__)
    return new


def _copy_of(node):
    """A copy of a node. If a field cannot be copied, the copy fails at its first event."""
    try:
        return _Copier.copy(node)
    except Exception as error:
        failed, name = copy.copy(node), "the node"
        for field, value in _fields(node).items():
            try:
                _Copier.copy(value)
            except Exception:
                name = f"self.{field}"
                # A helper that knows its node fails, too.
                if isinstance(value, collections.abc.Iterator):
                    break
        failed._netsplit = copy.copy(node._netsplit)
        failed._netsplit.not_copied = f"a search cannot copy {name} ({error}): keep only data in the fields"
        return failed


def _breakpoint():
    """Opens pdb on the terminal, because the standard input and output belong to Netsplit."""
    import pdb

    pdb.Pdb(stdin=open("/dev/tty"), stdout=open("/dev/tty", "w")).set_trace(sys._getframe(1))


def _input(prompt=""):
    raise RuntimeError("a node cannot read the keyboard. To stop at a line, call breakpoint() and add --patience 1h")


def _state_of(node):
    """The fields of a node as JSON. `id` and `peers` count only if a handler has overwritten them."""
    fields = _fields(node)
    unchanged = (key for key, value in node._netsplit.id_and_peers.items() if fields.get(key) == value)
    hidden = ("random", "_netsplit", *unchanged)
    return {key: _plain(value) for key, value in fields.items() if key not in hidden}


def _plain(value, above=()):
    """A field as JSON, the same in every run. Sets and objects are fine in a node, and have no JSON of their own."""
    # A search takes two nodes with the same JSON for the same node, so no data may be left out.
    if value is None or isinstance(value, (str, bool)):
        return value
    # Most values are of these types, and a search asks for the state after each event.
    kind = type(value)
    if kind is int and -(2**53) <= value <= 2**53:
        return value
    if (kind is dict or kind is list) and id(value) not in above:
        above = (*above, id(value))
        if kind is list:
            return [_plain(item, above) for item in value]
        return {_key(key): _plain(item, above) for key, item in value.items()}
    if isinstance(value, enum.Enum):
        return value.name
    if isinstance(value, int):
        return value if abs(value) <= 2**53 else str(value)
    if isinstance(value, float):
        return value if math.isfinite(value) else repr(value)
    if isinstance(value, (numbers.Number, bytes, bytearray, range, itertools.count)):
        return repr(value)
    # An object that has itself inside, such as a helper that knows its node.
    if id(value) in above or isinstance(value, Node):
        return f"<{type(value).__name__}>"
    above = (*above, id(value))
    if isinstance(value, dict):
        return {_key(key): _plain(item, above) for key, item in value.items()}
    if isinstance(value, collections.abc.Sequence):
        return [_plain(item, above) for item in value]
    if isinstance(value, (set, frozenset)):
        return {"$set": sorted((_plain(item, above) for item in value), key=json.dumps)}
    if isinstance(value, (type, types.ModuleType)):
        return f"<{value.__name__}>"
    if isinstance(value, types.MethodType):
        return {"$function": value.__name__, "self": _plain(value.__self__, above)}
    if isinstance(value, types.FunctionType):
        return _plain(_held(value), above)
    fields = _fields(value) or _pickled(value)
    if not fields and not hasattr(value, "__dict__"):
        return f"<{kind.__name__}>"
    return _plain({"$class": kind.__name__, **fields}, above)


def _pickled(value):
    """The data of an object that is written in C, such as a StringIO or an iterator: it has no fields."""
    # A generator of random numbers has 625 of them, which would fill every report.
    if isinstance(value, (random.Random, types.BuiltinFunctionType)):
        return {}
    try:
        _, arguments, *rest = value.__reduce_ex__(2)
    except Exception:
        return {}
    data = [part for part in (*arguments, *rest[:1]) if part is not None and part is not type(value)]
    return {"$data": data} if data else {}


def _held(function):
    """The name of a function, and the values that it carries. Lambdas differ by their lines."""
    code = function.__code__
    held = {"$function": function.__name__, "$line": code.co_firstlineno}
    for name, cell in zip(code.co_freevars, function.__closure__ or ()):
        held.update((name, value) for value in _contents(cell))
    if function.__defaults__ or function.__kwdefaults__:
        held["$defaults"] = [function.__defaults__, function.__kwdefaults__]
    return held


def _fields(value):
    slots = (name for base in type(value).__mro__ for name in getattr(base, "__slots__", ()))
    return {**getattr(value, "__dict__", {}), **{name: getattr(value, name, None) for name in slots}}


def _key(key):
    if type(key) is int and abs(key) <= 2**53:
        return str(key)
    return key if isinstance(key, str) else json.dumps(_plain(key))


def _error(error):
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if frame.filename != __file__]
    return {
        "message": f"{type(error).__name__}: {error}",
        "trace": "".join(traceback.format_list(own or frames)).rstrip(),
    }


def _call_handler(node, name, typescript_name, *args):
    """Calls a handler. Fails for two slips that would drop the event without a word."""
    role, handler = type(node), getattr(node, name)
    if hasattr(role, typescript_name) and getattr(handler, "__func__", None) is getattr(Node, name):
        # `__init__` may do the work of `on_start`.
        if name != "on_start" or role.__init__ is Node.__init__:
            raise TypeError(f"{role.__name__} spells a handler as TypeScript does: rename it to {name}")
    result = handler(*args)
    if isinstance(result, (types.CoroutineType, types.GeneratorType)):
        result.close()
        raise TypeError(f"{name} must not use async or yield: to wait, set a timer and return")


@functools.lru_cache(maxsize=None)
def _class_fields(role):
    """The lists, dicts and sets in a class body, which Python shares among all objects. A name in capitals is a constant."""
    members = {name: value for base in reversed(role.__mro__) for name, value in vars(base).items()}
    return {
        name: value
        for name, value in members.items()
        if isinstance(value, (list, dict, set, collections.deque)) and not name.isupper() and not name.endswith("__")
    }


def _node_functions():
    """Yields functions of the modules random and time, each with a function that asks a node instead."""
    for name in random.__all__:
        if hasattr(random.Random, name):
            yield getattr(random, name), lambda node, *args, _name=name, **named: getattr(node._netsplit.draws, _name)(*args, **named)
    for name in ("time", "monotonic", "perf_counter"):
        yield getattr(time, name), lambda node: node._netsplit.now_ms / 1000
        yield getattr(time, f"{name}_ns"), lambda node: round(node._netsplit.now_ms * 1e6)


def _in_handlers(function, replacement):
    def call(*args, **named):
        return function(*args, **named) if _output.node is None else replacement(_output.node, *args, **named)

    return call


def _own_modules():
    """The main module, and those beside this file."""
    folder = os.path.dirname(os.path.abspath(__file__)) + os.sep
    beside = [one for one in list(sys.modules.values()) if str(getattr(one, "__file__", "")).startswith(folder)]
    return [sys.modules["__main__"], *beside]


def _make_runs_repeat():
    """Replaces those functions, also where a file beside this one has imported them by name."""
    replacements = {id(function): _in_handlers(function, other) for function, other in _node_functions()}
    for module in (random, time, *_own_modules()):
        for name, value in list(vars(module).items()):
            if id(value) in replacements:
                setattr(module, name, replacements[id(value)])


def run(roles, functions=None):
    """Host the nodes. `roles` has a class for each role of the lab; `functions` has what the lab's contract names."""
    output, nodes = _output, {}
    # Netsplit ends a program that does not answer with SIGABRT: this prints where it was.
    faulthandler.enable()
    _make_runs_repeat()
    modules = {module.__name__: module for module in _own_modules() if module.__name__ != __name__}
    _note_constants((value for module in modules.values() for value in vars(module).values()), modules)
    # It would wait for the next event, or take it away.
    builtins.input = _input
    if sys.breakpointhook is sys.__breakpointhook__:
        sys.breakpointhook = _breakpoint

    def handle(line):
        node_number, kind = line["node"], line["type"]
        for over in line.get("forget", ()):
            nodes.pop(over, None)
        if kind == "start":
            role = roles.get(line["role"])
            if not isinstance(role, type):
                name = type(role).__name__
                cure = f": write {name}, not {name}()" if isinstance(role, Node) else ""
                return json.dumps({"error": {"message": f"run() got no class for the role {line['role']!r}{cure}"}})
            node = role.__new__(role)
            vars(node).update(copy.deepcopy(_class_fields(role)))
            node.id, node.peers = line["id"], tuple(line["peers"])
            node.random = (_AskedRandom if line.get("asksDraws") else random.Random)(line["seed"])
            node._netsplit = _Life(node, {**line["disk"], **dict.fromkeys(line.get("damaged", ()), _NoValue)})
            nodes[node_number] = node
        node = nodes[node_number]
        life = node._netsplit
        if life.not_copied is not None:
            return json.dumps({"error": {"message": life.not_copied}})
        life.now_ms, life.effects, output.node = line["nowMs"], [], node
        error = None
        try:
            if kind == "start":
                node.__init__()
                _call_handler(node, "on_start", "onStart")
            elif kind == "message":
                _call_handler(node, "on_message", "onMessage", line["from"], line["message"])
            elif kind == "timer":
                _call_handler(node, "on_timer", "onTimer", line["name"])
            elif kind == "request":
                _call_handler(node, "on_request", "onRequest", line["id"], line["request"])
        except (Exception, SystemExit) as thrown:
            error = _error(thrown)
        output.end_line()
        effects, life.effects, output.node = life.effects, None, None
        answer = f'{{"effects":[{",".join(effects)}]'
        return answer + ("}" if error is None else f',"error":{json.dumps(error)}}}')

    def answer(line):
        kind = line["type"]
        if kind == "hello":
            return json.dumps({"protocol": PROTOCOL, "copies": True, "asksDraws": True, "language": "python"})
        if kind == "state":
            return json.dumps({"state": _state_of(nodes[line["node"]])})
        if kind == "copy":
            nodes[line["node"]] = _copy_of(nodes[line["of"]])
            return "{}"
        if kind == "call":
            try:
                return json.dumps({"result": (functions or {})[line["name"]](*line["args"])})
            except (Exception, SystemExit) as thrown:
                return json.dumps({"error": _error(thrown)})
            finally:
                output.end_line()
        return handle(line)

    for line in _lines:
        _channel.write(answer(line) + "\n")
