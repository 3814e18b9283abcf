import type { Habit } from './habit.ts';

const COOKIES = ['a=1; Expires=Wed, 01 Jan 2031 00:00:00 GMT; Path=/', 'b=2,3'];
const WITH_COOKIES = `await serve((_, response) => response.setHeader('Set-Cookie', ${JSON.stringify(COOKIES)}).end())`;

export const HEADERS: readonly Habit[] = [
  [
    'fetch tells cookies apart',
    `return (await fetch(${WITH_COOKIES})).headers.getSetCookie();`,
    COOKIES,
  ],
  [
    'http.get gives a list of cookies',
    `return (await answer(http.get(${WITH_COOKIES}))).headers['set-cookie'];`,
    COOKIES,
  ],
  [
    'a header keeps its number or its list until it is sent',
    `const { headers } = await fetch(await serve((_, response) => {
       response.setHeader('n', 5).setHeader('x', 'a').appendHeader('x', ['b', 'c']);
       seen.push(response.getHeader('n') + 1, response.getHeaders().x); response.end(); }));
     seen.push(headers.get('x'));`,
    [6, ['a', 'b', 'c'], 'a, b, c'],
  ],
  [
    'writeHead sends each value of a repeated name',
    `return (await fetch(await serve((_, response) => response.writeHead(200, ['x', 'a', 'X', 'b']).end()))).headers.get('x');`,
    'a, b',
  ],
  [
    'setHeaders takes Headers',
    `const given = new Headers([['x', 'a'], ['set-cookie', 'b=1'], ['set-cookie', 'c=2']]);
     const { headers } = await fetch(await serve((_, response) => response.setHeaders(given).end()));
     seen.push(headers.get('x'), headers.getSetCookie());`,
    ['a', ['b=1', 'c=2']],
  ],
  [
    'the headers of a fetched response cannot be changed, but those of a copy can',
    `const response = await fetch(await serve((_, response) => response.end()));
     for (const { headers } of [response, response.clone(), new Response(null, response)])
       try { headers.set('x', 'a'); seen.push('set'); } catch (error) { seen.push(error.message); }`,
    ['immutable', 'immutable', 'set'],
  ],
];
