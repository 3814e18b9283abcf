import { child, children, type SyntaxNode } from '@netsplit/harness/host';
import { pascalCase, snakeCase } from '../spelling.ts';
import { type Declaration, docOf, nameOf } from './declarations.ts';
import { combinations, kindName, SIGNATURE, type Variant } from './variants.ts';
import type { Definition, Field, Shape, Signature } from './shape.ts';

/** The place of a type: its file, the name that it gets if it needs one, and the field that has it. */
interface Place {
  readonly source: string;
  readonly name: string;
  readonly doc?: string;
  readonly field?: string;
}

const ANY: Shape = { kind: 'any' };

/** TypeScript has one type of number. A field counts as whole if its name ends with one of these words. */
const WHOLE =
  /(^|_)(term|index|commit|count|number|sequence|page|round|slot|epoch|view|shard|incarnation|size|buckets|copies|answers|confirmations|points|bits|nonce|below|f)$/;

const TEXTS = new Set(['NodeId', 'RequestId', 'TimerName']);

/** Names that the libraries or the languages use themselves. */
const RESERVED =
  'Node Value Json Handlers Option Some None Vec Box String Result Ok Self Any Dict List Literal Optional Union'.split(
    ' ',
  );

/** Reads a lab's TypeScript types as shapes. A type that has no counterpart, or contains itself, becomes any JSON value. */
export class TypeReader {
  readonly definitions: Definition[] = [];
  readonly #declarations: readonly Declaration[];
  readonly #shapes = new Map<Declaration, Shape>();
  readonly #taken: Set<string>;

  constructor(declarations: readonly Declaration[], classNames: readonly string[]) {
    this.#declarations = declarations.filter(({ node }) => node.type.startsWith('TS'));
    this.#taken = new Set([...RESERVED, ...classNames]);
    for (const declaration of this.#declarations.filter(({ isExported }) => isExported)) {
      const { name, node, source } = declaration;
      const members = membersOf(node);
      if (name.endsWith('Outputs'))
        this.#outputs(members, name.slice(0, -'Outputs'.length), source);
      else if (members.some((member) => keyOf(member) === 'outputs')) this.#protocol(declaration);
      else if (![node, ...members].some((one) => this.#callable(one, source)))
        this.#declared(declaration);
    }
  }

  /** The signature of a function in one of the lab's interfaces; without parameters if none has it. */
  signature(name: string): Signature {
    for (const { node, source } of this.#declarations) {
      const member = membersOf(node).find((one) => keyOf(one) === name);
      const callable = member && this.#callable(member, source);
      if (member === undefined || callable === undefined) continue;
      const shapeOf = (typed: SyntaxNode, field: string): Shape =>
        this.#shape(typeOf(typed), { source, name: pascalCase(`${name}-${field}`), field });
      const parameters = children(callable, 'parameters').map((parameter, at) => {
        const field = nameOf(parameter) || `argument${at + 1}`;
        return { name: field, shape: shapeOf(parameter, field) };
      });
      return { name, doc: docOf(member, source), parameters, result: shapeOf(callable, 'result') };
    }
    return { name, doc: '', parameters: [], result: ANY };
  }

  /** The interface that gathers a lab's types for its tests may declare them in place. */
  #protocol({ name, node, source }: Declaration): void {
    for (const member of membersOf(node)) {
      const key = keyOf(member);
      if (key === 'outputs') this.#outputs(membersOf(member), '', source);
      else if (key !== 'functions')
        this.#shape(typeOf(member), { source, name: name + pascalCase(key) });
    }
  }

  #outputs(members: readonly SyntaxNode[], prefix: string, source: string): void {
    for (const member of members) {
      const doc = `The data of the output "${keyOf(member)}".\n${docOf(member, source)}`;
      this.#named(typeOf(member), {
        source,
        name: `${prefix}${pascalCase(keyOf(member))}Output`,
        doc,
      });
    }
  }

  #callable(node: SyntaxNode | undefined, source: string): SyntaxNode | undefined {
    if (node === undefined || 'parameters' in node) return node;
    const next =
      node.type === 'TSTypeReference'
        ? this.#find(nameOf(child(node, 'typeName')), source)?.node
        : typeOf(node);
    return this.#callable(next, source);
  }

  #find(name: string, source: string): Declaration | undefined {
    const named = this.#declarations.filter((one) => one.name === name);
    return named.find((one) => one.source === source) ?? named.findLast((one) => one.isExported);
  }

  #declared(declaration: Declaration | undefined): Shape {
    if (declaration === undefined) return ANY;
    if (!this.#shapes.has(declaration)) {
      this.#shapes.set(declaration, ANY);
      this.#shapes.set(
        declaration,
        this.#named(typeOf(declaration.node) ?? declaration.node, declaration),
      );
    }
    return this.#shapes.get(declaration) ?? ANY;
  }

  #named(node: SyntaxNode | undefined, place: Place): Shape {
    const shape = this.#shape(node, place);
    const isAlias = node?.type === 'TSTypeReference' && signedContent(node) === undefined;
    if (shape.kind === 'named' && !isAlias) return shape;
    return this.#define({ kind: 'alias', name: place.name, doc: place.doc ?? '', shape });
  }

  #define(definition: Definition): Extract<Shape, { kind: 'named' }> {
    let { name } = definition;
    while (this.#taken.has(name)) name += 'Data';
    this.#taken.add(name);
    this.definitions.push({ ...definition, name });
    return { kind: 'named', name };
  }

  #definitionOf(shape: Shape): Definition | undefined {
    const found = this.definitions.find(
      ({ name }) => shape.kind === 'named' && name === shape.name,
    );
    return found?.kind === 'alias' ? this.#definitionOf(found.shape) : found;
  }

  #shape(node: SyntaxNode | undefined, place: Place): Shape {
    if (node === undefined) return ANY;
    const item = (inner: SyntaxNode | undefined): Shape =>
      this.#shape(inner, { ...place, name: `${place.name}Item`, doc: '' });
    switch (node.type) {
      case 'TSStringKeyword':
        return { kind: 'text' };
      case 'TSBooleanKeyword':
        return { kind: 'boolean' };
      case 'TSNumberKeyword':
        return { kind: WHOLE.test(snakeCase(place.field ?? '')) ? 'integer' : 'number' };
      case 'TSLiteralType': {
        const value = child(node, 'literal')?.['value'];
        if (typeof value === 'string' || typeof value === 'boolean')
          return { kind: 'literals', values: [value] };
        return typeof value === 'number' ? { kind: 'number' } : ANY;
      }
      case 'TSParenthesizedType':
      case 'TSTypeOperator':
        return node['operator'] === 'keyof' ? { kind: 'text' } : this.#shape(typeOf(node), place);
      case 'TSNamedTupleMember':
        return this.#shape(child(node, 'elementType'), place);
      case 'TSArrayType':
        return { kind: 'list', of: item(child(node, 'elementType')) };
      case 'TSTupleType':
        return { kind: 'list', of: common(children(node, 'elementTypes').map(item)) };
      case 'TSUnionType':
        return this.#union(children(node, 'types'), place);
      case 'TSIntersectionType':
        return this.#combined(node, place);
      case 'TSInterfaceDeclaration':
      case 'TSTypeLiteral':
        return this.#struct(node, place);
      case 'TSTypeReference': {
        const name = nameOf(child(node, 'typeName'));
        const [first, second] = children(child(node, 'typeArguments') ?? node, 'params');
        if (name === 'Readonly') return this.#shape(first, place);
        if (signedContent(node) !== undefined) return this.#combined(node, place);
        if (name === 'Record') return { kind: 'map', of: item(second) };
        if (name === 'Array' || name === 'ReadonlyArray') return { kind: 'list', of: item(first) };
        return TEXTS.has(name) ? { kind: 'text' } : this.#declared(this.#find(name, place.source));
      }
      default:
        return ANY;
    }
  }

  #struct(node: SyntaxNode, { source, name, doc = '' }: Place): Shape {
    if (isMap(node)) return { kind: 'map', of: ANY };
    const inherited = children(node, 'extends').flatMap((parent) => {
      const found = this.#definitionOf(
        this.#declared(this.#find(nameOf(child(parent, 'expression')), source)),
      );
      return found?.kind === 'struct' ? found.fields : [];
    });
    const own = this.#fields(node, { source, name });
    const fields = new Map([...inherited, ...own].map((field) => [field.name, field]));
    return this.#define({ kind: 'struct', name, doc, fields: [...fields.values()] });
  }

  #fields(node: SyntaxNode, { source, name }: Place): readonly Field[] {
    return membersOf(node).map((member): Field => {
      const field = keyOf(member);
      const shape = this.#shape(typeOf(member), { source, name: name + pascalCase(field), field });
      return {
        name: field,
        doc: docOf(member, source),
        shape,
        isOptional: member['optional'] === true,
      };
    });
  }

  /** `A & (B | C)` becomes a union of two structs, each with the fields of A. */
  #combined(node: SyntaxNode, place: Place): Shape {
    const { name, doc = '' } = place;
    const variants = this.#variants(node, place);
    const [first, second] = variants;
    if (first === undefined) return ANY;
    if (second === undefined) return this.#define({ ...first, kind: 'struct', name, doc });
    const members = variants.map(
      (one, at) =>
        this.#define({ ...one, kind: 'struct', name: name + (kindName(one) ?? at + 1) }).name,
    );
    return this.#define({ kind: 'union', name, doc, members });
  }

  /** The structs that a value of a type may be. Empty if it may be something else. */
  #variants(node: SyntaxNode | undefined, place: Place): readonly Variant[] {
    if (node === undefined) return [];
    const each = (types: readonly SyntaxNode[]) => types.map((type) => this.#variants(type, place));
    const content = signedContent(node);
    if (content !== undefined) return combinations([this.#variants(content, place), [SIGNATURE]]);
    switch (node.type) {
      case 'TSIntersectionType':
        return combinations(each(children(node, 'types')));
      case 'TSParenthesizedType':
        return this.#variants(typeOf(node), place);
      case 'TSUnionType': {
        const all = each(children(node, 'types'));
        return all.some(({ length }) => length === 0) ? [] : all.flat();
      }
      case 'TSTypeLiteral':
        if (isMap(node)) return [];
        return [{ doc: docOf(node, place.source), fields: this.#fields(node, place) }];
      default: {
        const found = this.#definitionOf(this.#shape(node, place));
        const names = found?.kind === 'union' ? found.members : [found?.name];
        return names
          .flatMap((name) => this.definitions.filter((one) => one.name === name))
          .filter((one) => one.kind === 'struct');
      }
    }
  }

  #union(types: readonly SyntaxNode[], place: Place): Shape {
    const present = types.filter(
      ({ type }) => type !== 'TSNullKeyword' && type !== 'TSUndefinedKeyword',
    );
    if (present.length < types.length) return { kind: 'nullable', of: this.#union(present, place) };
    if (types.length === 1) return this.#shape(types[0], place);
    const shapes = types.map((type, at) => {
      const tag = membersOf(signedContent(type) ?? type).find((member) => keyOf(member) === 'kind');
      const kind = nameOf(child(typeOf(tag ?? type) ?? type, 'literal')) || String(at + 1);
      return this.#shape(type, {
        ...place,
        name: place.name + pascalCase(kind),
        doc: docOf(type, place.source),
      });
    });
    if (shapes.every((shape) => shape.kind === 'literals')) {
      const values = shapes.flatMap((shape) => shape.values);
      return new Set(values.map((value) => typeof value)).size === 1
        ? { kind: 'literals', values }
        : ANY;
    }
    const found = shapes.map((shape) => this.#definitionOf(shape));
    if (!found.every((one) => one !== undefined)) return common(shapes);
    const members = new Set(
      found.flatMap((one) => (one.kind === 'union' ? one.members : [one.name])),
    );
    return this.#define({
      kind: 'union',
      name: place.name,
      doc: place.doc ?? '',
      members: [...members],
    });
  }
}

/** The shape that all have; otherwise any value. */
function common(shapes: readonly Shape[]): Shape {
  return new Set(shapes.map((shape) => JSON.stringify(shape))).size === 1
    ? (shapes[0] ?? ANY)
    : ANY;
}

const keyOf = (member: SyntaxNode): string => nameOf(child(member, 'key'));

const isMap = (node: SyntaxNode): boolean => membersOf(node).some((member) => keyOf(member) === '');

/** The argument of the simulator's `Signed<…>`. Undefined for any other type. */
function signedContent(node: SyntaxNode): SyntaxNode | undefined {
  if (nameOf(child(node, 'typeName')) !== 'Signed') return undefined;
  return children(child(node, 'typeArguments') ?? node, 'params')[0];
}

/** The type after a node's colon or equals sign. */
function typeOf(node: SyntaxNode): SyntaxNode | undefined {
  const type = child(node, 'typeAnnotation');
  return type?.type === 'TSTypeAnnotation' ? typeOf(type) : type;
}

/** The members of an interface, of an object type, or of the object type that a node has. */
function membersOf(node: SyntaxNode): readonly SyntaxNode[] {
  const body = child(node, 'body');
  return body === undefined ? children(typeOf(node) ?? node, 'members') : children(body, 'body');
}
