// Plain data, so that users of this package do not need the types of Node.js.

/** Bytes in a message. They are text if they are valid UTF-8, so that traces can be read. */
export type Body = string | { readonly base64: string };

/** A request in a message. */
export interface HttpRequest {
  /** Default: GET, or POST if there is a body. */
  readonly method?: string;
  /** The path with its query: `/carts/7?full=1`. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Body;
}

/** A response in a message. */
export interface HttpResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Body;
}
