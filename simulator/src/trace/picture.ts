import * as z from 'zod';

/*
 * A picture of a lab's nodes, as data. It is in the header of a trace, so that any viewer can draw it. A viewer draws it
 * after each event, from the events up to there.
 */

/**
 * The effect that writes a cell in the row of its node: an output or a message of one kind, or a response.
 */
const source = {
  output: z.string().optional(),
  /** Only for labs whose messages are fixed, so that all students' code has the same ones. */
  message: z.string().optional(),
  response: z.string().optional(),
  /** A field whose value is put before the column's name, so that each value has its own columns: `$snapshot`. */
  group: z.string().optional(),
};

const cellSchema = z.union([
  z.object({
    ...source,
    /** The column: a text, or a field of the output's data after `$`: `$member`. */
    column: z.string(),
    /** The cell's new text, written like the column. `$sum / $weight` divides one field by another. `$#` counts a node's effects from 1. */
    value: z.string(),
    /** The field that a vote is for: `$command`. If the cells of a column differ in it, letters tell them apart. */
    about: z.string().optional(),
  }),
  z.object({
    ...source,
    /** A field that holds an object. Each of its entries is a column with its value. */
    each: z.string(),
  }),
]);

const tableSchema = z.object({
  draw: z.literal('table'),
  title: z.string(),
  /** The effects that fill the table. Each node has a row. */
  cells: z.array(cellSchema).min(1),
  /** If present, the columns are the nodes, too, and cells have this text before any output. */
  ofNodes: z.string().optional(),
  /** The nodes keep this on their disks, so a restart leaves their rows as they are. */
  isSaved: z.boolean().optional(),
  /** Words that are drawn as a sign: `●`, `?`, `×` and `–`, in this order. */
  signs: z.record(z.string(), z.enum(['good', 'doubt', 'bad', 'gone'])).optional(),
});

/** Places on the ring are turns from the top clockwise: 0.25 is on the right. */
const place = z.number().min(0).max(1);

const ringSchema = z.object({
  draw: z.literal('ring'),
  title: z.string(),
  /** The places of each node's points. A node owns the stretch from the point before its own to its own. */
  points: z.record(z.string(), z.array(place)),
  /**
   * The places of keys. A key is drawn once a node has an entry for it in a field that is a Map or an
   * object.
   */
  keys: z.record(z.string(), place),
  /**
   * The path of the field that says whether a node is on the ring; `$node` is the node's name. Default: all
   * nodes are.
   */
  isMember: z.array(z.string()).optional(),
});

const treeSchema = z.object({
  draw: z.literal('tree'),
  title: z.string(),
  /** The kind of output with which a node says that it now stands at an item. */
  output: z.string(),
  /** The fields of the output that name the item and its parent: `$hash`. */
  id: z.string(),
  parent: z.string(),
  /** The field with a short text for the item's box. */
  label: z.string(),
  /** The kind of message that carries items at which no node may stand, and its field whose `digestOf` is the item's id. */
  ancestors: z.object({ message: z.string(), digestOf: z.string() }).optional(),
});

const pictureSchema = z.array(z.discriminatedUnion('draw', [tableSchema, ringSchema, treeSchema]));

/** A table of what nodes output, sent or answered, with a row for each node. */
export type PictureTable = z.infer<typeof tableSchema>;
/** The effect that writes a cell of a {@link PictureTable}. */
export type PictureCell = z.infer<typeof cellSchema>;
/** A ring of hashes, with its keys and their owners. */
export type PictureRing = z.infer<typeof ringSchema>;
/** A tree in which each node stands at one item, such as a chain of blocks with its forks. */
export type PictureTree = z.infer<typeof treeSchema>;
/**
 * A picture of a lab's nodes, as data. A lab exports it from `picture.ts` as `picture`. A viewer leaves out
 * parts for which a run has no data.
 *
 * @example
 * const picture: Picture = [
 *   {
 *     draw: 'table',
 *     title: 'Counters',
 *     cells: [{ output: 'counted', column: 'value', value: '$value' }],
 *   },
 * ];
 */
export type Picture = z.infer<typeof pictureSchema>;

/**
 * Reads the picture in a trace's header. Returns an empty one if this version cannot read it: the run can be
 * seen without.
 */
export function pictureOf({ picture }: { readonly picture?: unknown }): Picture {
  return pictureSchema.catch([]).parse(picture);
}
