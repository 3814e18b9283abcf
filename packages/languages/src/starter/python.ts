import { snakeCase } from '../spelling.ts';
import { comment, type Definition, type Field, type LabOutline, type Shape } from './shape.ts';

const KEYWORD =
  /^(and|as|assert|async|await|break|class|continue|def|del|elif|else|except|finally|for|from|global|if|import|in|is|lambda|nonlocal|not|or|pass|raise|return|try|while|with|yield)$/;

const identifier = (name: string): string => snakeCase(name).replace(KEYWORD, '$1_');

/** The files of a starter in Python, by their paths. */
export function pythonStarter(outline: LabOutline): Readonly<Record<string, string>> {
  const constants = outline.constants.map(
    ({ name, doc, value }) => `${comment('#', doc)}${name} = ${JSON.stringify(value)}\n`,
  );
  return {
    'node.py': program(outline),
    'contract.py': `"""The constants and types of lab ${outline.lab}. At run time, each of these classes is a dict."""

from typing import TYPE_CHECKING, Any, Dict, List, Literal, Optional, TypedDict, Union

if TYPE_CHECKING:
    from typing_extensions import NotRequired

${[...constants, ...outline.definitions.map((one) => `\n${comment('#', one.doc)}${declared(one)}`)].join('\n')}`,
  };
}

function typeOf(shape: Shape): string {
  switch (shape.kind) {
    case 'named':
      return shape.name;
    case 'literals':
      return `Literal[${shape.values.map((value) => (value === true ? 'True' : value === false ? 'False' : JSON.stringify(value))).join(', ')}]`;
    case 'list':
      return `List[${typeOf(shape.of)}]`;
    case 'map':
      return `Dict[str, ${typeOf(shape.of)}]`;
    case 'nullable':
      return `Optional[${typeOf(shape.of)}]`;
    default:
      return { text: 'str', integer: 'int', number: 'float', boolean: 'bool', any: 'Any' }[
        shape.kind
      ];
  }
}

/** `NotRequired` is quoted, because Python has it only since 3.11. */
const fieldType = ({ shape, isOptional }: Field): string =>
  isOptional ? JSON.stringify(`NotRequired[${typeOf(shape)}]`) : typeOf(shape);

function declared(definition: Definition): string {
  const { name } = definition;
  if (definition.kind === 'alias') return `${name} = ${typeOf(definition.shape)}\n`;
  if (definition.kind === 'union') return `${name} = Union[${definition.members.join(', ')}]\n`;
  const { fields } = definition;
  const lines = (line: (field: Field) => string): string =>
    fields.map((field) => `${comment('    #', field.doc)}    ${line(field)}\n`).join('');
  // A class cannot have a field such as `from`.
  return fields.length > 0 &&
    fields.every((field) => /^[a-z]\w*$/i.test(field.name) && !KEYWORD.test(field.name))
    ? `class ${name}(TypedDict):\n${lines((field) => `${field.name}: ${fieldType(field)}`)}`
    : `${name} = TypedDict("${name}", {\n${lines((field) => `"${field.name}": ${fieldType(field)},`)}})\n`;
}

const HANDLERS = {
  Node: ['on_start(self)', 'on_message(self, sender, message)', 'on_timer(self, name)'],
  Replica: ['on_entry(self, entry)', 'on_message_from(self, sender, message)', 'on_tick(self)'],
};

function program({ lab, roles, replicas, functions }: LabOutline): string {
  const classes = [...new Set(Object.values(roles))].map((name) => {
    const base = replicas.includes(name) ? 'Replica' : 'Node';
    const handlers = [...HANDLERS[base], 'on_request(self, id, request)'];
    return `class ${name}(${base}):\n${handlers.map((one) => `    def ${one}:\n        pass\n`).join('\n')}`;
  });
  const stubs = functions.map(({ name, doc, parameters, result }) => {
    const list = parameters
      .map((one) => `${identifier(one.name)}: ${typeOf(one.shape)}`)
      .join(', ');
    return `${comment('#', doc)}def ${identifier(name)}(${list || '*args'}) -> ${typeOf(result)}:
    raise NotImplementedError("write ${identifier(name)}")
`;
  });
  const byRole = Object.entries(roles).map(([role, name]) => `"${role}": ${name}`);
  const byName = functions.map(({ name }) => `"${name}": ${identifier(name)}`);
  return `"""Lab ${lab}. Its requests, responses and outputs are in contract.py."""

from contract import *
from netsplit import Node, ${replicas.length === 0 ? '' : 'Replica, '}run


${[...classes, ...stubs].join('\n\n')}

run({${byRole.join(', ')}}${byName.length === 0 ? '' : `, {${byName.join(', ')}}`})
`;
}
