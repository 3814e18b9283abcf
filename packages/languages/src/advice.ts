import { type Language, LANGUAGES } from './language.ts';
import { pascalCase, snakeCase } from './spelling.ts';

type Words = Readonly<Record<Language, string>>;

/** Names in the labs' advice, and their counterparts. */
const NAMES: readonly (readonly [typescript: string, Words])[] = [
  [
    'this.random.integer',
    { python: 'self.random.randint', go: 'n.Random.Integer', rust: 'node.random.integer' },
  ],
  [
    'this.random.chance',
    { python: 'self.random.random() < ', go: 'n.Random.Chance', rust: 'node.random.chance' },
  ],
  [
    'this.random.shuffle',
    { python: 'self.random.shuffle', go: 'n.Random.Shuffle', rust: 'node.random.shuffle' },
  ],
  ['this.id', { python: 'self.id', go: 'n.ID', rust: 'node.id' }],
  ['console.log', { python: 'print', go: 'n.Logf', rust: 'node.log' }],
  ['digestOf', { python: 'digest_of', go: 'netsplit.DigestOf', rust: 'netsplit::digest_of' }],
  ['Math.ceil', { python: 'math.ceil', go: 'math.Ceil', rust: 'f64::ceil' }],
  ['Math.floor', { python: 'math.floor', go: 'math.Floor', rust: 'f64::floor' }],
  ['Math.max', { python: 'max', go: 'math.Max', rust: 'f64::max' }],
  ['Math.min', { python: 'min', go: 'math.Min', rust: 'f64::min' }],
  ['a Map', { python: 'a dict', go: 'a map', rust: 'a BTreeMap' }],
  ['A Map', { python: 'A dict', go: 'A map', rust: 'A BTreeMap' }],
  ['a Set', { python: 'a set', go: 'a set', rust: 'a BTreeSet' }],
];

/** The receivers of the library's methods and of the student's fields, as the starters name them. */
const NODE: Words = { python: 'self', go: 'n', rust: 'node' };
const SELF: Words = { python: 'self', go: 'n', rust: 'self' };

const METHOD =
  /\bthis\.(?:disk\.)?(send|broadcast|setTimer|cancelTimer|respond|output|note|now|peers|random|write|read|delete|sync|keys)\b/g;

/** In Go and Rust, single quotes make a character. */
const FIRST_ARGUMENT = /(?<=\w\()'([^'"]*)'/g;

/** A sentence on the lab's own starter. A program's starter has only empty handlers. */
const ON_THE_STARTER = /\bIn the starter, .{1,200}?\.( |$)/g;

type Errors = readonly (readonly [error: RegExp, advice: string])[];

/** Errors of a language that have a cause peculiar to Netsplit, or to JSON. */
const ERRORS: Errors = [
  [
    /^ModuleNotFoundError: /m,
    'As in grading, a folder has only the standard library and its own files.',
  ],
  [
    /^AttributeError: 'dict' object has no attribute/m,
    'Messages and requests are dicts, also those that have a class in contract.py: write message["kind"], not message.kind.',
  ],
  [
    /Object of type (frozenset|set|dict_keys|dict_values|deque) is not JSON serializable/,
    'Make a list of it: sorted(…) for a set, list(…) for the others.',
  ],
  [
    /Object of type \w+ is not JSON serializable/,
    'Use dataclasses.asdict(…) for a dataclass, and .value for an Enum. What you get back is a plain dict or value.',
  ],
  [
    /unhashable type: 'list'|not supported between instances of '(list' and 'tuple|tuple' and 'list)'/,
    'A tuple in a message or on the disk comes back as a list. Make it a tuple again with tuple(…).',
  ],
  [
    /^panic: interface conversion: interface \{\} is (float64|\[\]interface|map\[string\]interface)/m,
    'In an any, each number of JSON is a float64, each list a []any, and each object a map[string]any. Decode into a struct instead: netsplit.As[Reply](message).',
  ],
  [
    /^panic: assignment to entry in nil map/m,
    'A map is nil until you make it. Make those of a node in OnStart, and one inside a map or a struct before its first entry.',
  ],
  [
    /^fatal error: all goroutines are asleep/m,
    'A handler cannot wait for a channel or a lock: the next event comes only after it has returned. Keep the open work in a field, and go on in OnMessage or OnTimer. A node needs no locks.',
  ],
  [
    /^created by (main|time)\./m,
    'A goroutine has ended the program, perhaps long after the handler that started it. A node starts none: use SetTimer for later work.',
  ],
];

/** These patterns are slow on crafted text, so they never get the output of a program. */
const COMPILER_ERRORS: Errors = [
  [
    /^error.*`(std::collections::)?Hash(Map|Set)<.*: (netsplit::)?Json` is not satisfied/m,
    'A HashMap or HashSet has another order in each run. Use a BTreeMap or BTreeSet.',
  ],
  [
    /^error.*: (netsplit::)?Json` is not satisfied/m,
    'Declare your own types inside data! { … }. Their fields may be bool, String, f64, i32, i64, u8, u32, u64, usize, pairs, Option, Vec, VecDeque, BTreeMap, BTreeSet, Value, and other types of data!.',
  ],
  [
    /^error.*conflicting implementations of trait `[\w:]*(Clone|Copy|Debug|PartialEq)`[^]*netsplit\.rs/m,
    'data! derives Clone, Debug and PartialEq itself, and Copy for an enum without values. Remove them from your #[derive].',
  ],
  [
    /^error: no rules expected[^]*macro_rules! data/m,
    'data! takes structs with named fields, and enums whose variants have named fields, one value, or nothing. Put functions, impl blocks and constants outside of it.',
  ],
];

/** Adds advice to an error of a program, if it is a known one. */
export const withErrorAdvice = (error: string): string => withAdvice(error, ERRORS);

/** The same for the messages of a compiler. */
export const withCompilerAdvice = (error: string): string => withAdvice(error, COMPILER_ERRORS);

function withAdvice(error: string, errors: Errors): string {
  const advice = errors.find(([known]) => known.test(error))?.[1];
  return advice === undefined ? error : `${error}\n${advice}`;
}

/** Replaces the TypeScript names in a hint or advice with those of a language's library. */
export function adviceIn(language: Language | undefined, advice: string): string {
  if (language === undefined) return advice;
  const spelled = language === 'go' ? pascalCase : snakeCase;
  return NAMES.reduce(
    (text, [name, words]) =>
      text.replace(new RegExp(`\\b${name.replaceAll('.', '\\.')}\\b`, 'g'), words[language]),
    advice,
  )
    .replace(/(?<![\w/])contract\.ts\b/g, LANGUAGES[language].contract)
    .replace(ON_THE_STARTER, '')
    .replace(METHOD, (_, name: string) => `${NODE[language]}.${spelled(name)}`)
    .replace(/\bthis\.disk\b/g, NODE[language])
    .replace(/\bthis\.(?=[a-z])/g, `${SELF[language]}.`)
    .replace(
      /\b(on(Start|Message|Timer|Request|Entry|MessageFrom|Tick)|(set|cancel)Timer)\b/g,
      (name) => spelled(name),
    )
    .replace(/ ([=!])== /g, ' $1= ')
    .replace(FIRST_ARGUMENT, language === 'python' ? '$&' : '"$1"');
}
