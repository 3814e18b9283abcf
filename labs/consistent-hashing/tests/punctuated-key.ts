/** It has the characters with which programs join a key and other texts. */
export const PUNCTUATED_KEY = 'cart:1 a/b|c,d;e#f@g-h_i.j';

export const KEEP_KEYS_WHOLE =
  'A key may be any text. If you join it with a keeper, a number or other keys into one text, split() cuts it apart. Store and send the key in a field of its own.';
