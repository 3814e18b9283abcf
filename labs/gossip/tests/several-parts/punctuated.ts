/** A text with the characters at which code may split a joined text. */
export const PUNCTUATED = 'a/b|c,d;e-f_g.h#i@j=k l';
