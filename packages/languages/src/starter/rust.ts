import { snakeCase } from '../spelling.ts';
import {
  comment,
  type Definition,
  fixedValue,
  type LabOutline,
  replicaDoc,
  type Shape,
  storedShape,
} from './shape.ts';

const KEYWORD =
  /^(abstract|as|async|await|become|box|break|const|continue|crate|do|dyn|else|enum|extern|final|fn|for|if|impl|in|let|loop|macro|match|mod|move|mut|override|priv|pub|ref|return|self|static|struct|super|trait|try|type|unsafe|use|virtual|where|while|yield)$/;

const identifier = (name: string): string => snakeCase(name).replace(KEYWORD, '$1_');

/** A string literal. Rust lacks some of JSON's escapes, such as `\b`. */
const quoted = (text: string): string =>
  `"${text.replace(/["\\\p{Cc}]/gu, (sign) => `\\u{${sign.charCodeAt(0).toString(16)}}`)}"`;

/** The files of a starter in Rust, by their paths. */
export function rustStarter(outline: LabOutline): Readonly<Record<string, string>> {
  const constants = outline.constants.map(({ name, doc, value }) => {
    const isWhole = Number.isSafeInteger(value) && !name.endsWith('_MS');
    const typed =
      typeof value === 'string'
        ? `&str = ${quoted(value)}`
        : isWhole
          ? `i64 = ${value}`
          : `f64 = ${String(value).replace(/^-?\d+$/, '$&.0')}`;
    return `${comment('///', doc)}pub const ${name}: ${typed};\n`;
  });
  return {
    'Cargo.toml': `# For editors and debuggers. Netsplit calls rustc itself, without crates.
[package]
name = "node"
version = "0.1.0"
edition = "2021"

[[bin]]
name = "node"
path = "node.rs"
`,
    'node.rs': program(outline),
    'contract.rs': `//! The constants and types of lab ${outline.lab}.
#![allow(dead_code, unused_imports)]

use crate::netsplit::Value;
use std::collections::BTreeMap;

${[...constants, ...outline.definitions.map((one) => declared(one, outline))].join('\n')}`,
  };
}

function typeOf(shape: Shape): string {
  switch (shape.kind) {
    case 'named':
      return shape.name;
    case 'literals':
      return typeof shape.values[0] === 'string' ? 'String' : 'bool';
    case 'list':
      return `Vec<${typeOf(shape.of)}>`;
    case 'map':
      return `BTreeMap<String, ${typeOf(shape.of)}>`;
    case 'nullable':
      return `Option<${typeOf(shape.of)}>`;
    default:
      return { text: 'String', integer: 'i64', number: 'f64', boolean: 'bool', any: 'Value' }[
        shape.kind
      ];
  }
}

function declared(definition: Definition, { definitions }: LabOutline): string {
  const { name, doc } = definition;
  if (definition.kind === 'alias')
    return `${comment('///', doc, definition.shape)}pub type ${name} = ${typeOf(definition.shape)};\n`;
  const data = (head: string, lines: readonly string[]): string =>
    `data! {\n${comment('    ///', doc)}    ${head} {\n${lines.join('')}    }\n}\n`;
  if (definition.kind === 'union') {
    // A member without a fixed field may fit the value of another member, and drop its fields. So it is tried last.
    const isLoose = (member: string): number =>
      Number(!definitions.some((one) => one.name === member && hasFixedField(one)));
    return data(
      `enum ${name} [untagged]`,
      definition.members
        .toSorted((one, other) => isLoose(one) - isLoose(other))
        .map((member) => `        ${member}(${member}),\n`),
    );
  }
  const fixed = definition.fields.filter((field) => fixedValue(field) !== undefined);
  const values = fixed.map((field) => `"${field.name}" = ${JSON.stringify(fixedValue(field))}`);
  const fields = definition.fields
    .filter((field) => !fixed.includes(field))
    .map((field) => {
      const own = identifier(field.name);
      const json = `${field.name}${field.isOptional ? '?' : ''}`;
      return `${comment('        ///', field.doc, field.shape)}        ${own}: ${typeOf(storedShape(field))}${json === own ? '' : ` = "${json}"`},\n`;
    });
  return data(`struct ${name}${values.length === 0 ? '' : ` [${values.join(', ')}]`}`, fields);
}

const hasFixedField = (definition: Definition): boolean =>
  'fields' in definition && definition.fields.some((field) => fixedValue(field) !== undefined);

function program(outline: LabOutline): string {
  const { lab, roles, functions } = outline;
  const structs = [...new Set(Object.values(roles))].map(
    (name) => `${comment('//', replicaDoc(name, outline))}data! {
    #[derive(Default)]
    struct ${name} {}
}

impl Handlers for ${name} {
    fn on_start(&mut self, node: &mut Node) {}

    fn on_message(&mut self, node: &mut Node, from: &str, message: Value) {}

    fn on_timer(&mut self, node: &mut Node, name: &str) {}

    fn on_request(&mut self, node: &mut Node, id: &str, request: Value) {}
}
`,
  );
  const stubs = functions.map(({ name, doc, parameters, result }) => {
    const list = parameters
      .map((one) => `${identifier(one.name)}: ${typeOf(one.shape)}`)
      .join(', ');
    return `${comment('///', doc)}fn ${identifier(name)}(${list}) -> ${typeOf(result)} {\n    todo!("write ${identifier(name)}")\n}\n`;
  });
  const byRole = Object.entries(roles).map(
    ([role, name]) => `netsplit::role::<${name}>("${role}")`,
  );
  const byName = functions.map(
    ({ name, parameters }) =>
      `("${name}", |args| ${identifier(name)}(${parameters.map((_, at) => `args[${at}].to()`).join(', ')}).encode())`,
  );
  return `//! Lab ${lab}. Its requests, responses and outputs are in contract.rs.
#![allow(unused_imports, unused_variables)]

#[macro_use]
mod netsplit;
mod contract;

use contract::*;
use netsplit::{Handlers, Json, Node, Value};
use std::collections::{BTreeMap, BTreeSet};

${[...structs, ...stubs].join('\n')}
fn main() {
    netsplit::run(
        ${slice(byRole)},
        ${slice(byName)},
    )
}
`;
}

const slice = (items: readonly string[]): string =>
  items.length === 0
    ? '&[]'
    : `&[\n${items.map((item) => `            ${item},\n`).join('')}        ]`;
