/** Node.js reads at most this many bytes at once. */
export const LARGEST_CHUNK_BYTES = 65_536;

/** The most bytes in a chunk of data. Each event sets it for its service. */
export const chunkSize = { bytes: LARGEST_CHUNK_BYTES };
