import { parse } from 'acorn';

/** Shorter texts may be data of a scene, such as the value 'the last value'. */
const FEWEST_WORDS = 5;

/** The tokens of a JavaScript module, with each text of five or more words emptied. Values within a template stay. */
export function withoutSentences(code: string): readonly string[] {
  const tokens: string[] = [];
  parse(code, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    onToken: ({ type, start, end }) => {
      const token = code.slice(start, end);
      const isText = type.label === 'string' || type.label === 'template';
      tokens.push(isText && token.trim().split(/ +/).length >= FEWEST_WORDS ? '' : token);
    },
  });
  return tokens;
}
