/** The rules of parts C and D, each with its advice. */
export const RULES = {
  form: [
    'a message has the fields of its type, and a valid signature',
    'Build the whole message as given/pbft-messages.ts has it, call sign() last, and change nothing afterwards.',
  ],
  accepted: [
    'a replica accepts only a valid pre-prepare',
    'Check four things: the signature, that the signer is the primary of the view, the digest, and the client’s signature on the request, even if you know the request.',
  ],
  oneRequest: [
    'a replica votes for one request for each view and sequence number',
    'Keep the first pre-prepare for each view and number, and ignore others. A new primary continues after the highest number of its new-view.',
  ],
  prepared: [
    'a replica commits only with a pre-prepare and 2f matching prepares of different backups',
    'A prepare counts if a backup has validly signed it, and its view, sequence and digest are those of the pre-prepare. Count each signer once, and keep prepares apart from commits.',
  ],
  committed: [
    'a replica executes a request only with 2f + 1 matching commits of different replicas',
    'A commit counts if a replica has validly signed it, and its view, sequence and digest are those of the pre-prepare. Count each signer once, and keep commits apart from prepares.',
  ],
  inOrder: [
    'a replica executes requests in the order of their numbers, each once',
    'Execute number n + 1 only after n. Skip a request whose timestamp is not above its client’s last one in the service’s state. In part D, take a checkpoint’s whole state, with its `last`, but only if you have not executed its number. That holds for min-s of a new view, too.',
  ],
  timestamps: [
    'a client gives each request one timestamp of its own',
    'Take the next timestamp when a request begins. A retry is the same signed message again. Forget a request when you respond, so that its further replies do not answer the next one.',
  ],
  answer: [
    'a client accepts a result only from f + 1 different replicas',
    'A reply counts if a replica has validly signed it for this client and this timestamp. Count the signers of each result, anew for each request. Compare whole values, each on its own.',
  ],
  presentView: [
    'a replica votes only in its present view',
    'Compare the view of each message with your own. A view other than 0 begins with its new-view, and ends for good with your view-change.',
  ],
  checkpoint: [
    'a checkpoint has the state after its sequence number',
    'Make the checkpoint right after you have executed that number, before the next one. Null and repeated requests have numbers, too. If you have taken the state of a checkpoint, go on from all of it, with its `last`.',
  ],
  window: [
    'a replica votes only between its water marks',
    'A number above the stable checkpoint + WINDOW has to wait. A checkpoint is stable when 2f + 1 different replicas have signed its number and its state. That holds inside a view-change, too.',
  ],
  viewChange: [
    'a view-change proves its checkpoint, and every request that prepared after it',
    'Keep the latest certificate of each number, across views and after execution, until 2f + 1 equal messages make a checkpoint above it stable.',
  ],
  newView: [
    'a new view follows from 2f + 1 valid view-changes',
    'Primary and backups do the same work: check every view-change, also one in your own name, with all proofs inside it, compute O from all of them, and begin the view with O.',
  ],
  oneNewView: [
    'a primary begins its view once',
    'Ignore further view-changes for a view that you have begun. A second new-view may have another O, and backups would follow different ones.',
  ],
} as const;

/** Advice for a node that builds a message wrongly. The advice of the rules is about checking the messages of others. */
export const SENDER_ADVICE = {
  digest:
    'The digest in your pre-prepare is digestOf(request), of the whole signed request. For the null request it is digestOf(null).',
  proposal:
    'Only the primary of a view signs its pre-prepares. It verifies each request, and puts it into the pre-prepare unchanged.',
  prepare:
    'Send a prepare only for a pre-prepare that you have accepted, and copy its view, sequence and digest.',
  primary:
    'Only backups send a prepare. The primary keeps its pre-prepare, and waits for 2f prepares.',
  reply:
    'Reply only to a request that you have executed. The fields client and timestamp are the signer and the timestamp of that request.',
  request:
    'Only clients sign requests. A backup passes a request on unchanged, with its client’s signature.',
  nullCertificate:
    'This one is for a null request. Without it, an older certificate would win that number.',
  proof:
    'A view-change has the number of your last stable checkpoint, or 0, and the 2f + 1 equal messages that made it stable. Keep them also if they came inside a new-view.',
} as const;

/** Advice for a vote that concerns the O of a new-view. */
export const O_ADVICE = {
  checked:
    'A pre-prepare in O needs the same checks as one that comes alone: its signature, its signer, the digest and the client’s signature. verify(newView) does not check the messages inside it.',
  first:
    'The numbers of O are taken, also those with null. Accept O before you handle the pre-prepares that came early, and before you number a new request.',
} as const;

/** A broken rule, a sentence that lacks only the node's name at its beginning, and advice that replaces the rule's. */
export type Objection = readonly [
  rule: keyof typeof RULES,
  deed: string,
  advice?: string | undefined,
];
