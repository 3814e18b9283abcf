import type { NodeId } from '../node/names.ts';
import type { Patch } from '../state/patch.ts';
import { Piece, type JsonBytes } from './json-bytes.ts';

const NUMBER = new Piece('{"n":');
const TIME = new Piece(',"t":');
const NODE = new Piece(',"node":');
const MESSAGE_FROM = new Piece(',"kind":"message","from":');
const CAUSE = new Piece(',"cause":[');
const EFFECTS = new Piece(',"effects":[');
const STATE = new Piece(',"state":');
const ERROR = new Piece(',"error":');
const SEND_TO = new Piece('{"do":"send","to":');
const MESSAGE = new Piece(',"message":');
const INDEX = new Piece(',"i":');
const COMMA = new Piece(',');
const LIST_END = new Piece(']');
const OBJECT_END = new Piece('}');
const LINE_END = new Piece('}\n');

/** The commonest effect: a message that will arrive once and unharmed. */
export class PlainSend {
  readonly to: NodeId;
  readonly message: unknown;
  /** The index of the delivery among the event's consequences. */
  readonly index: number;

  constructor(to: NodeId, message: unknown, index: number) {
    this.to = to;
    this.message = message;
    this.index = index;
  }
}

/** An event's line of a trace, while the event is handled. The fields are in the order of the line. */
export class EventLine {
  number = 0;
  atUs = 0;
  node: NodeId = '';
  /** The event's kind and its details. For a plain delivery, only the sender. */
  what: object | NodeId = '';
  cause = 0;
  index = 0;
  /** The fields that few events have. */
  rare: Record<string, unknown> | undefined;
  effects: object[] | undefined;
  state: Patch | undefined;
  error: string | undefined;

  writeTo(json: JsonBytes): void {
    json.piece(NUMBER);
    json.number(this.number);
    json.piece(TIME);
    json.number(this.atUs);
    json.piece(NODE);
    json.string(this.node);
    if (typeof this.what === 'string') {
      json.piece(MESSAGE_FROM);
      json.string(this.what);
    } else json.fields(this.what);
    json.piece(CAUSE);
    json.number(this.cause);
    json.piece(COMMA);
    json.number(this.index);
    json.piece(LIST_END);
    if (this.rare !== undefined) json.fields(this.rare);
    if (this.effects !== undefined) writeEffects(this.effects, json);
    if (this.state !== undefined) {
      json.piece(STATE);
      json.value(this.state);
    }
    if (this.error !== undefined) {
      json.piece(ERROR);
      json.string(this.error);
    }
    json.piece(LINE_END);
  }
}

function writeEffects(effects: readonly object[], json: JsonBytes): void {
  for (let at = 0; at < effects.length; at++) {
    const effect = effects[at];
    json.piece(at === 0 ? EFFECTS : COMMA);
    if (effect instanceof PlainSend) writeSend(effect, json);
    else json.value(effect);
  }
  json.piece(LIST_END);
}

function writeSend({ to, message, index }: PlainSend, json: JsonBytes): void {
  json.piece(SEND_TO);
  json.string(to);
  json.piece(MESSAGE);
  json.value(message);
  json.piece(INDEX);
  json.number(index);
  json.piece(OBJECT_END);
}
