import { pascalCase } from '../spelling.ts';
import {
  comment,
  type Definition,
  fixedValue,
  type LabOutline,
  replicaDoc,
  type Shape,
  storedShape,
} from './shape.ts';

const identifier = (name: string): string =>
  name.replace(
    /^(chan|defer|fallthrough|func|go|goto|init|main|map|range|select|struct|type)$/,
    '$1_',
  );

const IMPORT = 'import "lab/netsplit"\n\n';

/** The files of a starter in Go, by their paths. */
export function goStarter(outline: LabOutline): Readonly<Record<string, string>> {
  const body = [
    ...outline.constants.map(
      ({ name, doc, value }) => `${comment('//', doc)}const ${name} = ${JSON.stringify(value)}\n`,
    ),
    ...outline.definitions.map(declared),
  ].join('\n');
  return {
    'go.mod': 'module lab\n\ngo 1.19\n',
    'node.go': program(outline),
    'contract.go': `// The constants and types of lab ${outline.lab}. A field with the tag "is" gets that value when it is sent.

package main

${body.includes('netsplit.Value') ? IMPORT : ''}${body}`,
  };
}

function typeOf(shape: Shape): string {
  switch (shape.kind) {
    case 'named':
      return shape.name;
    case 'literals':
      return typeof shape.values[0] === 'string' ? 'string' : 'bool';
    case 'list':
      return `[]${typeOf(shape.of)}`;
    case 'map':
      return `map[string]${typeOf(shape.of)}`;
    case 'nullable':
      return `*${typeOf(shape.of)}`;
    default:
      return {
        text: 'string',
        integer: 'int',
        number: 'float64',
        boolean: 'bool',
        any: 'netsplit.Value',
      }[shape.kind];
  }
}

function declared(definition: Definition): string {
  const { name, doc } = definition;
  if (definition.kind === 'alias')
    return `${comment('//', doc, definition.shape)}type ${name} = ${typeOf(definition.shape)}\n`;
  if (definition.kind === 'union') {
    const how = `One of ${definition.members.join(', ')}.\nLook at its Kind(), and decode it with netsplit.As.`;
    return `${comment('//', `${doc}\n${how}`)}type ${name} = netsplit.Value\n`;
  }
  const fields = definition.fields.map((field) => {
    const fixed = fixedValue(field);
    const tags = `json:"${field.name}${field.isOptional ? ',omitempty' : ''}"${fixed === undefined ? '' : ` is:"${fixed}"`}`;
    // An optional `true` or word needs no pointer: its zero value means that it is absent.
    const isZeroFree = field.shape.kind === 'literals' && field.shape.values.every(Boolean);
    const type = typeOf(isZeroFree ? field.shape : storedShape(field));
    return `${comment('\t//', field.doc, field.shape)}\t${pascalCase(field.name)} ${type} \`${tags}\`\n`;
  });
  return `${comment('//', doc)}type ${name} struct {\n${fields.join('')}}\n`;
}

function program(outline: LabOutline): string {
  const { lab, roles, functions } = outline;
  const structs = [...new Set(Object.values(roles))].map(
    (name) => `${comment('//', replicaDoc(name, outline))}type ${name} struct {
\tnetsplit.Node
}

func (n *${name}) OnStart() {
}

func (n *${name}) OnMessage(from string, message netsplit.Value) {
}

func (n *${name}) OnTimer(name string) {
}

func (n *${name}) OnRequest(id string, request netsplit.Value) {
}
`,
  );
  const stubs = functions.map(({ name, doc, parameters, result }) => {
    const list = parameters.map((one) => `${identifier(one.name)} ${typeOf(one.shape)}`).join(', ');
    return `${comment('//', doc)}func ${identifier(name)}(${list}) ${typeOf(result)} {\n\tpanic("write ${name}")\n}\n`;
  });
  const byRole = Object.entries(roles).map(([role, name]) => `\t\t"${role}": &${name}{},\n`);
  const byName = functions.map(({ name }) => `\t\t"${name}": ${identifier(name)},\n`);
  return `// Lab ${lab}. Its requests, responses and outputs are in contract.go.
package main

${IMPORT}${[...structs, ...stubs].join('\n')}
func main() {
\tnetsplit.Run(netsplit.Roles{
${byRole.join('')}\t}, ${byName.length === 0 ? 'nil' : `netsplit.Functions{\n${byName.join('')}\t}`})
}
`;
}
