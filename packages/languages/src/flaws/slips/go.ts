import { pascalCase } from '../../spelling.ts';
import { type CodeLine, linesInside, type OwnCode } from '../own-code.ts';

export const GO_SLIPS = [changesItsCopy, privateHandler];

/** A method with a value receiver assigns to a field, and does not hand the result on. */
function changesItsCopy(line: CodeLine, program: OwnCode): string | undefined {
  const [, receiver, type] = /^func \((\w+) (\w+)\) \w+\([^()]*\) \{/.exec(line.code) ?? [];
  if (receiver === undefined) return undefined;
  const body = [line, ...linesInside(line, program)].map(({ code }) => code).join('\n');
  const field = new RegExp(`(?<![.\\w])${receiver}\\.(\\w+) *(?:[-+]?=(?!=)|\\+\\+|--)`).exec(
    body,
  )?.[1];
  // The method may fill its copy in order to send it.
  if (field === undefined || new RegExp(`[(,&] *${receiver} *[,)}]`).test(body)) return undefined;
  return `this method gets a copy of the ${type}, so its change of ${field} is lost. Give it a pointer: (${receiver} *${type}).`;
}

function privateHandler({ code }: CodeLine, { placeOf }: OwnCode): string | undefined {
  const name = /^func \([^)]*\) (on_?(?:start|message|timer|request))\(/i.exec(code)?.[1];
  if (name === undefined) return undefined;
  const handler = `On${pascalCase(name.slice(2).toLowerCase())}`;
  return name === handler || placeOf(new RegExp(`\\.${name}\\b`)) !== undefined
    ? undefined
    : `nothing calls this method. The handler is spelled ${handler}, with these capitals.`;
}
