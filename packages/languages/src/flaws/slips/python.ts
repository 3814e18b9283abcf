import { type CodeLine, indentOf, linesInside, type OwnCode } from '../own-code.ts';

export const PYTHON_SLIPS = [
  secondDefinition,
  misnamedHandler,
  hiddenMethod,
  sharedByClass,
  sharedByDefault,
  setOfLetters,
  fixedSeed,
  identityOfValues,
];

const COLLECTION = String.raw`(?:[[{]|(?:\w+\.)?(?:list|dict|set|deque|defaultdict|Counter)\()`;

/** The part after the name of a collection, in a statement that changes it. */
const CHANGE = String.raw`(?:\[.*\] *[-+]?=(?!=)|\.(?:append|extend|insert|add|update|setdefault)\()`;

/** The empty handler of the starter often stays below the one that its student wrote. */
function secondDefinition(line: CodeLine, program: OwnCode): string | undefined {
  const name = /^ +def (on_\w+)\(/.exec(line.code)?.[1];
  const owner = name === undefined ? undefined : ownerOf(line, program);
  if (owner === undefined || !owner.code.startsWith('class ')) return undefined;
  const members = linesInside(owner, program);
  // A decorator may keep both.
  if (members.some(({ code }) => /^\s*@(?!staticmethod|classmethod|property)/.test(code)))
    return undefined;
  const first = members.find(({ code }) => code.startsWith(`def ${name}(`, indentOf(line)));
  return first === undefined || first === line
    ? undefined
    : `this ${name} replaces the one at line ${first.number}. Keep only one of them.`;
}

const HANDLERS = [
  ['on_timer', /^(on|handle)_?(timers?|time_?out)$/],
  ['on_message', /^(on|handle)_?(mess?ages?|msg|receive)$/],
  ['on_request', /^(on|handle)_?requests?$/],
  ['on_start', /^on_?(start|start_?up|init)$/],
] as const;

function misnamedHandler(line: CodeLine, { lines }: OwnCode): string | undefined {
  const name = /^ +def (\w+)\(self\b/.exec(line.code)?.[1] ?? '';
  const handler = HANDLERS.find(([, misnamed]) => misnamed.test(name))?.[0];
  if (handler === undefined || handler === name) return undefined;
  const use = new RegExp(`(?<!def )\\b${name}\\b|\\bgetattr\\(`);
  return lines.some(({ code }) => use.test(code))
    ? undefined
    : `nothing calls ${name}. The handler is called ${handler}.`;
}

function hiddenMethod(line: CodeLine, program: OwnCode): string | undefined {
  const name = new RegExp(
    String.raw`\bself\.(send|broadcast|respond|output|note|now|read|write|delete|sync|keys|append) *(?::[^=]+)?= *(?:${COLLECTION}|\d|""|None|False|self\.now\(\))`,
  ).exec(line.code)?.[1];
  const owner = name === undefined ? undefined : classOf(line, program);
  if (owner === undefined || !isNode(owner, program)) return undefined;
  return linesInside(owner, program).some(({ code }) => code.includes(`self.${name}(`))
    ? `this field hides the method self.${name}. Give the field another name.`
    : undefined;
}

/** The library gives each node its own copy of such a collection, but not the objects that a node makes. */
function sharedByClass(line: CodeLine, program: OwnCode): string | undefined {
  const name = new RegExp(`^ +(_?[a-z]\\w*) *(?::[^=]+)?= *${COLLECTION}`).exec(line.code)?.[1];
  const owner = name === undefined ? undefined : ownerOf(line, program);
  const type = /^class (\w+)/.exec(owner?.code ?? '')?.[1];
  if (owner === undefined || type === undefined || isNode(owner, program)) return undefined;
  const assignment = new RegExp(`\\bself\\.${name}\\b *(:[^=]+|,[\\w., ]+)?=(?!=)`);
  if (linesInside(owner, program).some(({ code }) => assignment.test(code))) return undefined;
  // Code that names the class means to share.
  return program.placeOf(new RegExp(`(?<!\\b(?:${type}|cls))\\.${name}${CHANGE}`)) === undefined
    ? undefined
    : `all objects of ${type} share this one ${name}. Make it in __init__, so that each has its own.`;
}

function sharedByDefault(line: CodeLine, program: OwnCode): string | undefined {
  if (!/^\s*def /.test(line.code)) return undefined;
  const body = [line, ...linesInside(line, program)].map(({ code }) => code).join('\n');
  const defaults = new RegExp(`[(,] *(\\w+) *(?::[^=,]+)?= *${COLLECTION}`, 'g');
  for (const [, name = ''] of line.code.matchAll(defaults)) {
    // A common idiom shares the default on purpose.
    if (/cache|memo/.test(name)) continue;
    const field = new RegExp(`\\bself\\.(\\w+) *= *${name} *(?:$|;)`, 'm').exec(body)?.[1];
    const isChanged =
      new RegExp(`(?<![.\\w])${name}${CHANGE}`).test(body) ||
      (field !== undefined && program.placeOf(new RegExp(`\\.${field}${CHANGE}`)) !== undefined);
    if (isChanged && !new RegExp(`(?<![.\\w])${name} = `).test(body.slice(line.code.length)))
      return `Python makes the default of ${name} only once, and all calls share it. Let the default be None, and make a new one in the function.`;
  }
  return undefined;
}

function setOfLetters({ code }: CodeLine): string | undefined {
  const [call, type, name] = /(?<![.\w])(set|list)\((self\.id|sender)\)/.exec(code) ?? [];
  if (call === undefined) return undefined;
  return `${call} has the letters of a name, one by one. Write ${type === 'set' ? `{${name}}` : `[${name}]`}.`;
}

/** A seed at the top of a file does no harm, because handlers draw from their node. */
function fixedSeed(line: CodeLine, program: OwnCode): string | undefined {
  const generator = /(\w+) *= *random\.Random\(/.exec(line.code)?.[1];
  const isUnused =
    generator !== undefined && program.placeOf(new RegExp(`\\b${generator}\\.\\w`)) === undefined;
  if (isUnused) return undefined;
  return /\brandom\.(seed|Random)\(\d+\)/.test(line.code) &&
    /^\s*def \w+\(self\b/.test(ownerOf(line, program)?.code ?? '')
    ? 'with this seed, all nodes draw the same numbers. Draw from self.random, and give it no seed.'
    : undefined;
}

const VALUE = String.raw`(?:""|\d+\b|(?:sender|self\.id)\b(?![.[(]))`;
const FIELD = String.raw`self\.[a-z_]+\b(?![.[(])`;

/** One side is a literal, a node's name, or an entry of a dict beside a field. */
const IDENTITY = new RegExp(
  String.raw` is (?:not )?${VALUE}|(?<![.\w])(?:sender|self\.id|m\w*\[""\]) is (?:not )?${FIELD}|\.[a-z_]+ is (?:not )?m\w*\[""\]`,
);

function identityOfValues({ code }: CodeLine): string | undefined {
  return IDENTITY.test(code)
    ? "'is' asks whether two values are the same object, and a text or a number that has come in a message is a new one. Compare with == or !=."
    : undefined;
}

/** The nearest line above that is indented less. */
function ownerOf(line: CodeLine, { lines }: OwnCode): CodeLine | undefined {
  return lines
    .slice(0, lines.indexOf(line))
    .findLast((above) => indentOf(above) >= 0 && indentOf(above) < indentOf(line));
}

function classOf(line: CodeLine, program: OwnCode): CodeLine | undefined {
  const owner = ownerOf(line, program);
  return owner === undefined || /^\s*class /.test(owner.code) ? owner : classOf(owner, program);
}

/** A class with a base may be a node, and so may a base of another class. */
function isNode({ code }: CodeLine, { placeOf }: OwnCode): boolean {
  const [, name, bases = ''] = /class (\w+)(?:\((?!object\))(.*))?/.exec(code) ?? [];
  return /\w/.test(bases) || placeOf(new RegExp(`^class \\w+\\(.*\\b${name}\\b`)) !== undefined;
}
