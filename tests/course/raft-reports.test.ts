import {
  type Cluster,
  type LabFailure,
  type LabTest,
  loadSubject,
  reportFailure,
  runTests,
  type Subject,
} from '@netsplit/harness';
import { readTrace } from '@netsplit/simulator';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  findingWith,
  testsOf,
} from './edited-reference.ts';

// Each case makes one mistake, and reads the report of the first example that fails.

const NO_PRE_VOTE: Edit = [
  'election.ts',
  "state.times.asksFirst ? 'pre-vote' : 'election'",
  "'election'",
];

const ALWAYS_A_CONFLICT_INDEX: Edit = [
  'follower.ts',
  'firstIndexOf(log, conflictTerm)',
  'firstIndexOf(log, conflictTerm) ?? prevLogIndex',
];

const HASTY_CANDIDATES: readonly Edit[] = [
  NO_PRE_VOTE,
  [
    'server.ts',
    'return least +',
    "return this.state.role.kind === 'candidate' ? 50 + this.random.float() * 60 : least +",
  ],
];

const MISTAKES: readonly (readonly [
  mistake: string,
  id: string,
  edits: readonly Edit[],
  cause: RegExp,
  advice: RegExp,
])[] = [
  [
    'a later term that is not taken',
    'A1',
    [['server.ts', 'meetTerm(step, message.term);', ';']],
    /got RequestVote of term 1 from s\d, and replied in term 0/,
    /^Look at the term/,
  ],
  [
    'timeouts that differ too little',
    'A7',
    [NO_PRE_VOTE, ['server.ts', '(most - least)', '(most - least) / 300']],
    /timed out \d+ times, always after 150 to 15\d ms/,
    /differ by little/,
  ],
  [
    'one applied entry for each commit',
    'B25',
    [['commit.ts', 'while (state.lastApplied <', 'if (state.lastApplied <']],
    /leaderCommit \d+, and has not applied the command at index/,
    /apply each entry after lastApplied/,
  ],
  ['a candidate with a short timeout', 'A20', HASTY_CANDIDATES, /only \d+ ms later/, /^Draw every/],
  [
    'candidates that keep a voter from standing',
    'B11',
    HASTY_CANDIDATES,
    /only \d+ ms later/,
    /^Draw every/,
  ],
  [
    'committed entries that are not synced',
    'C13',
    [
      [
        'server.ts',
        'step.records.length > 0',
        "step.records.some(({ kind }) => kind !== 'append' || this.state.commitIndex < lastIndex(this.state.log))",
      ],
    ],
    /wrote to its disk, and did not sync/,
    /^Write and sync every change/,
  ],
  [
    'a result that is given before the sync',
    'C10',
    [
      [
        'server.ts',
        'for (const record of step.records) this.write',
        'for (const effect of step.effects.splice(0)) this.perform(effect); for (const record of step.records) this.write',
      ],
    ],
    /before it had synced that entry/,
    /^Write and sync an entry before you commit/,
  ],
  [
    'a start without a sync',
    'C16',
    [
      [
        'server.ts',
        'readJournal(this.disk)',
        'readJournal({ read: (key) => this.disk.read(key), keys: () => this.disk.keys(), sync() {} })',
      ],
    ],
    /did not sync it after its restart/,
    /sync\(\) in onStart/,
  ],
  [
    'a deletion that onStart does not repeat',
    'C5',
    [
      [
        'records.ts',
        'of records) applyRecord(state, record)',
        "of records) applyRecord(state, record.kind === 'append' ? { ...record, after: lastIndex(state.log) } : record)",
      ],
    ],
    /It goes wrong at #\d+: (s\d) asked for votes .* \1 crashed/,
    /a deletion too, and repeat the changes in order in onStart/,
  ],
  [
    'an election without a new term',
    'A3',
    [NO_PRE_VOTE, ['election.ts', 'currentTerm + 1, votedFor', 'currentTerm, votedFor']],
    /began an election in term 0/,
    /^A candidate adds one/,
  ],
  [
    'a majority that elects nobody',
    'A1',
    [['election.ts', 'else becomeLeader(step);', '']],
    /had the votes of s\d and s\d for term 1/,
    /^A candidate counts/,
  ],
  [
    'a leader without the output',
    'A1',
    [['leader.ts', "effects.push({ kind: 'output'", "void ({ kind: 'output'"]],
    /has not said that it is elected/,
    /output\('elected'/,
  ],
  [
    'a leader without heartbeats',
    'A1',
    [['server.ts', 'onHeartbeatTimer(step);', 'return;']],
    /no AppendEntries for 150 ms$/,
    /heartbeat timer anew/,
  ],
  [
    'a follower without replies',
    'A1',
    [
      [
        'follower.ts',
        "send(step, from, { kind: 'AppendEntriesReply', term, success: true",
        "void ({ kind: 'AppendEntriesReply', term, success: true",
      ],
    ],
    /No follower has replied/,
    /^A follower replies/,
  ],
  [
    'a leader that stands for election',
    'A1',
    [NO_PRE_VOTE, ['election.ts', 'return checkQuorum(step);', ';']],
    /stood for election while it led/,
    /^A leader starts no election/,
  ],
  [
    'a long election timeout',
    'A10',
    [['server.ts', 'most - least', 'most + least']],
    /waited \d+ ms for its election timer/,
    /^Draw each/,
  ],
  [
    'no consistency check',
    'B2',
    [['follower.ts', '!matches(state.log, request)', 'false']],
    /accepted an AppendEntries .* end at index 2$/,
    /^Refuse AppendEntries/,
  ],
  [
    'currentTerm as prevLogTerm',
    'B4',
    [['replication.ts', 'termAt(log, prevLogIndex) ?? 0', 'prevLogIndex && term']],
    /prevLogIndex 2 with prevLogTerm 2, but/,
    /prevLogTerm is termAt/,
  ],
  [
    'a conflict that stays',
    'B4',
    [['follower.ts', 'after: prevLogIndex + firstNew', 'after: lastIndex(log)']],
    /at index 3 must be a no-op/,
    /^At #\d+, s\d had to delete/,
  ],
  [
    'a count as matchIndex',
    'B1',
    [['follower.ts', 'request.prevLogIndex + request', 'request']],
    /replied matchIndex 0 .* ends at index 2/,
    /^A follower acknowledges/,
  ],
  [
    'a follower that commits all that it gets',
    'B4',
    [['follower.ts', 'Math.min(request.leaderCommit, matchIndex)', 'matchIndex']],
    /highest leaderCommit that it has received is 0/,
    /^A follower raises/,
  ],
  [
    'a follower that applies nothing',
    'B1',
    [['follower.ts', 'applyCommitted(step);', '']],
    /accepted an AppendEntries with leaderCommit 2, and has not applied/,
    /^A follower raises/,
  ],
  [
    'a leader that applies nothing',
    'B1',
    [['commit.ts', 'applyCommitted(step);', '']],
    /sent leaderCommit 2, and has not applied/,
    /^The leader applies/,
  ],
  [
    'a leader that hides its commit index',
    'B1',
    [['replication.ts', '  leaderCommit,', '  leaderCommit: 0,']],
    /still sends s\d leaderCommit 0/,
    /^Send commitIndex/,
  ],
  [
    'a leader that does not respond',
    'B1',
    [['server.ts', 'this.respond(effect.id, effect.response)', '']],
    /applied x ← 3, and did not answer r1/,
    /respond\(id/,
  ],
  [
    'currentTerm as lastLogTerm',
    'B7',
    [NO_PRE_VOTE, ['election.ts', 'lastLogTerm: lastTerm(log)', 'lastLogTerm: state.currentTerm']],
    /lastLogIndex 0 and lastLogTerm 1/,
    /^RequestVote names/,
  ],
  [
    'a snapshot that keeps an entry too many',
    'D1',
    [['compaction.ts', 'state.log, index + 1', 'state.log, index']],
    /at index 101, but its entry at index 100 .* took a snapshot/,
    /^A snapshot moves no entry/,
  ],
  [
    'a snapshot that is never sent',
    'D3',
    [['replication.ts', 'return sendSnapshot(step, follower, progress)', 'return']],
    /it sent no InstallSnapshot/,
    /^Send InstallSnapshot/,
  ],
  [
    'a refused vote that resets the timer',
    'A23',
    [
      [
        'election.ts',
        '  if (voteGranted) {',
        "  effects.push({ kind: 'election timer' });\n  if (voteGranted) {",
      ],
    ],
    /only refused its vote to s2 \(#\d+\) and s3/,
    /^Reset the election timer when you grant/,
  ],
  [
    'a refusal that moves nothing back',
    'B18',
    [['leader.ts', 'isAboutTheGuess(progress, reply)', 'progress.isProbing']],
    /never went back to a prevLogIndex below 3/,
    /never from nextIndex/,
  ],
  [
    'a leader that goes back and sends no entries',
    'B28',
    [
      ['replication.ts', 'progress.isProbing ? 1 :', 'progress.isProbing ? 0 :'],
      [
        'leader.ts',
        '  progress.isProbing = false;',
        '  progress.isProbing &&= progress.matchIndex > 1;',
      ],
      [
        'leader.ts',
        'if (progress.nextIndex <= lastIndex(log)) send',
        'if (!progress.isProbing && progress.nextIndex <= lastIndex(log)) send',
      ],
    ],
    /none has that entry, although it went back/,
    /messages in flight/,
  ],
  [
    'a replay that deletes no entries',
    'C4',
    [
      [
        'records.ts',
        'of records) applyRecord(state, record);',
        "of records) applyRecord(state, record.kind === 'append' ? { ...record, after: state.log.entries.length } : record);",
      ],
    ],
    /Before #\d+, s\d crashed/,
    /^Look at onStart first.* deletes them again/,
  ],
  [
    'a snapshot that empties the log, under a leader with unsynced deletions',
    'D8',
    [
      ['installation.ts', 'isKnown ? entriesFrom', 'false ? entriesFrom'],
      [
        'server.ts',
        'if (step.records.length > 0) this',
        "if (step.records.some(({ kind }) => kind !== 'checkpoint')) this",
      ],
    ],
    /had acknowledged that index \(#\d+\), and voted .* received a snapshot/,
    /^A snapshot that ends at a matching entry/,
  ],
  [
    'an installed snapshot that is not written',
    'D22',
    [
      [
        'installation.ts',
        '    restore(state.machine, machine);',
        '    step.records.pop();\n    restore(state.machine, machine);',
      ],
    ],
    /installed a snapshot up to index \d+, acknowledged it/,
    /^Write a snapshot that you receive/,
  ],
  [
    'a lost snapshot that is not sent again',
    'D26',
    [
      [
        'replication.ts',
        'return sendSnapshot(step, follower, progress)',
        'return void (progress.hasSnapshot ||= (sendSnapshot(step, follower, progress), true))',
      ],
    ],
    /which never arrived/,
    /^The network may lose an InstallSnapshot/,
  ],
  [
    'a granted pre-vote whose term is taken',
    'A1',
    [['server.ts', 'if (!isGrantedPreVote) meetTerm', 'meetTerm']],
    /knows only from a granted pre-vote/,
    /^A request for a pre-vote/,
  ],
  [
    'a pre-vote that is granted without its flag',
    'E1.1',
    [['election.ts', 'term, voteGranted, preVote: true }', 'term, voteGranted }']],
    /granted it without preVote: true/,
    /^A reply that grants/,
  ],
  [
    'an election without pre-votes',
    'E1.1',
    [['election.ts', "state.times.asksFirst ? 'pre-vote' : 'election'", "'election'"]],
    /without the pre-votes of a majority/,
    /^At every election timeout/,
  ],
  [
    'a refused candidate whose term is taken',
    'E1.9',
    [['server.ts', '!isRefused && message.preVote', 'message.preVote']],
    /had just heard the leader of term 1/,
    /keeps its own term/,
  ],
  [
    'a follower that believes in its leader for ever',
    'E1.3',
    [
      ['election.ts', '  state.refusesVotesUntilMs = nowMs;', ''],
      ['terms.ts', 'nowMs + state.times.electionTimeoutMs[0]', '1e12'],
    ],
    /had heard no leader for \d+ ms/,
    /ELECTION_TIMEOUT_MIN_MS only/,
  ],
  [
    'replies that CheckQuorum does not note',
    'E1.1',
    [['leader.ts', '  progress.isActive = true;\n  progress.round', '  progress.round']],
    /sent its last heartbeat of term 1, although/,
    /^Note each follower/,
  ],
  [
    'replies that CheckQuorum never forgets',
    'E1.3',
    [['leader.ts', 'progress.isActive = false', 'void progress']],
    /still sends heartbeats/,
    /clears its notes/,
  ],
  [
    'a newcomer that gets no entries',
    'E2.1',
    [['membership.ts', 'if (leader.followers.has(member)) continue;', 'continue;']],
    /was asked to add n1 \(#\d+\), and has sent it no/,
    /give it a nextIndex/,
  ],
  [
    'a configuration without its output',
    'E2.1',
    [
      [
        'commit.ts',
        "effects.push({ kind: 'output', output: 'reconfigured', data: { index, members } });",
        '',
      ],
    ],
    /at index 3 is committed$/,
    /output\('reconfigured'/,
  ],
  [
    'a removed leader that stays',
    'E2.3',
    [
      [
        'commit.ts',
        'if (!isMember(state) && state.membersIndex <= state.commitIndex) becomeFollower(step, null);',
        '',
      ],
    ],
    /applied a configuration without itself/,
    /becomes a follower/,
  ],
  [
    'a newcomer that never stands',
    'E2.6',
    [
      [
        'election.ts',
        'return isMember(state) || state.membersIndex > state.commitIndex;',
        "return state.id.startsWith('s') && (isMember(state) || state.membersIndex > state.commitIndex);",
      ],
    ],
    /n1 has acknowledged .* asks for no votes/,
    /a newcomer too/,
  ],
  [
    'a transfer election without its flag',
    'E3.1',
    [['election.ts', "campaign(step, 'transfer')", "campaign(step, 'election')"]],
    /asked for votes without transfer: true/,
    /^On TimeoutNow/,
  ],
  [
    'a transfer that is given up at once',
    'E3.1',
    [['transfer.ts', 'delayMs: ELECTION_TIMEOUT_MIN_MS', 'delayMs: 10']],
    /answered 'refused' .* after 10 ms/,
    /an election timeout is over/,
  ],
  [
    'a TimeoutNow that waits for no reply',
    'E3.2',
    [['leader.ts', '  goOnWithTransfer(step, leader);', '']],
    /has sent no TimeoutNow$/,
    /after each reply of the target/,
  ],
  [
    'a transfer to no member without an answer',
    'E3.3',
    [
      [
        'transfer.ts',
        "return respond(step, id, { kind: 'refused', why: `${to} is no other member` });",
        'return;',
      ],
    ],
    /the transfer to n1$/,
    /if the target is no member/,
  ],
  [
    'a redirect without the leader',
    'F.1',
    [['step.ts', "response.kind === 'not-leader' ? response.leader : null", 'null']],
    /a ClientRedirect with leader null/,
    /^Remember the sender/,
  ],
  [
    'one session name for all clients',
    'F.1',
    [['client.ts', '`${this.id}/${this.random.integer(0, 0xff_ff_ff_ff)}`', "'me'"]],
    /servers take it for a retry/,
    /^Each client needs/,
  ],
  [
    'a client without a retry timer',
    'F.3',
    [['client.ts', "this.setTimer('retry', RETRY_AFTER_MS);", '']],
    /has not asked again/,
    /a retry timer/,
  ],
  [
    'a retry without an answer',
    'F.3',
    [['server.ts', 'if (served.sequence !== session.sequence) return;', 'return;']],
    /got it again, and sent no ClientReply/,
    /^The first reply may be lost/,
  ],
  [
    'a retry with another result',
    'F.3',
    [['server.ts', 'result: served.result }', "result: '' }"]],
    /replied '' to .* which gave/,
    /^A ClientReply has the result/,
  ],
  [
    'a reply without its round',
    'F2.1',
    [['follower.ts', 'matchIndex, round }', 'matchIndex }']],
    /replied without a round/,
    /^A follower copies round/,
  ],
  [
    'a follower that keeps reads waiting',
    'F2.2',
    [
      [
        'server.ts',
        "    case 'read':\n",
        "    case 'read':\n      if (state.role.kind !== 'leader') return;\n",
      ],
    ],
    /came after it had stepped down/,
    /^A server that does not lead/,
  ],
  [
    'a follower that serves reads',
    'F2.2',
    [
      [
        'server.ts',
        "    case 'read':\n",
        "    case 'read':\n      if (state.role.kind !== 'leader') return respond(step, id, { kind: 'applied', index: 0, result: state.machine.store.get(request.key) ?? '' });\n",
      ],
    ],
    /no majority had replied to it/,
    /or does not lead/,
  ],
  [
    'a leader that does not sync its own entries',
    'C5',
    [
      [
        'server.ts',
        'if (step.records.length > 0) this',
        "if (step.records.length > 0 && this.state.role.kind !== 'leader') this",
      ],
    ],
    /before it had synced its own write/,
    /^A leader counts itself/,
  ],
  [
    'a refused vote that resets the timer, in a property',
    'A9',
    [
      [
        'election.ts',
        '  if (voteGranted) {',
        "  effects.push({ kind: 'election timer' });\n  if (voteGranted) {",
      ],
      ['election.ts', "state.times.asksFirst ? 'pre-vote' : 'election'", "'election'"],
    ],
    /it set a timer for the RequestVote/,
    /^Reset the election timer only/,
  ],
  [
    'a leader that goes on counting votes',
    'A1',
    [
      [
        'election.ts',
        '  const { role, currentTerm } = step.state;',
        "  const { role, currentTerm } = step.state;\n  if (role.kind === 'leader' && !reply.preVote) return becomeLeader(step);",
      ],
    ],
    /and now says so again/,
    /^Count a vote only while/,
  ],
  [
    'a snapshot that is ignored for a long log',
    'D9',
    [
      [
        'installation.ts',
        'index > state.commitIndex',
        'index > state.log.snapshotIndex + state.log.entries.length',
      ],
    ],
    /neither said that it installed it/,
    /however long your log is/,
  ],
  [
    'an old snapshot that is acknowledged with the whole log',
    'D21',
    [
      ['leader.ts', 'lastIndexOf(log, conflictTerm);', 'void lastIndexOf;'],
      [
        'installation.ts',
        'matchIndex: index }',
        'matchIndex: index < state.commitIndex ? state.log.snapshotIndex + state.log.entries.length : index }',
      ],
    ],
    /no other server has its entry at that index/,
    /also if the snapshot brings nothing new/,
  ],
  [
    'discarded entries that come back with a restart',
    'D7',
    [
      [
        'compaction.ts',
        '  const kept = { snapshotIndex, snapshotTerm, entries };',
        '  const kept = { snapshotIndex, snapshotTerm, entries, all: [...step.state.log.entries] };',
      ],
      [
        'records.ts',
        'applyRecord(state, record);',
        "applyRecord(state, { ...record, ...('all' in record && { entries: record.all as Entry[] }) });",
      ],
    ],
    /was proposed once, and applied at index/,
    /only the entries that stay/,
  ],
  [
    'a removed leader that counts itself',
    'E2.3',
    [['commit.ts', 'members.map((member) =>', '[...new Set([id, ...members])].map((member) =>']],
    /when no member had acknowledged that index/,
    /^Count copies over the members/,
  ],
  [
    'a leader that steps down when it appends its removal',
    'E2.3',
    [
      [
        'membership.ts',
        'import { sendEntries }',
        "import { becomeFollower } from './terms.ts';\nimport { sendEntries }",
      ],
      [
        'membership.ts',
        '  for (const member of leader.followers.keys()) {',
        '  if (!members.includes(state.id)) return becomeFollower(step, null);\n  for (const member of leader.followers.keys()) {',
      ],
      ['election.ts', ' || state.membersIndex > state.commitIndex', ''],
    ],
    /was asked to remove itself, and that change is not committed/,
    /leads until that configuration is committed/,
  ],
  [
    'a lone leader that waits for a reply',
    'E2.3',
    [['leader.ts', 'already.\n  advanceCommitIndex(step, leader);', 'already.']],
    /leads as the only member/,
    /^The only member is a majority/,
  ],
  [
    'a restart without an election timer',
    'C1',
    [
      [
        'server.ts',
        "this.step((step) => step.effects.push({ kind: 'election timer' }));",
        "if (end === 0) this.step((step) => step.effects.push({ kind: 'election timer' }));",
      ],
    ],
    /restarted, and has no timer/,
    /^A crash clears all timers/,
  ],
  [
    'a journal that goes on at the record of its snapshot',
    'D2',
    [
      [
        'server.ts',
        'restartJournal(disk, journalEnd, record)',
        '(restartJournal(disk, journalEnd, record), journalEnd)',
      ],
    ],
    /wrote journal\/\d+ a second time/,
    /^Keep the end/,
  ],
  [
    'a journal whose end is the number of its records',
    'D23',
    [['server.ts', 'this.journalEnd = end;', 'this.journalEnd = records.length;']],
    /wrote journal\/\d+ a second time/,
    /^Keep the end/,
  ],
  [
    'a wrong matchIndex after a snapshot whose deletions are not synced',
    'D2',
    [
      [
        'server.ts',
        'step.records.length > 0',
        "step.records.some(({ kind }) => kind !== 'checkpoint')",
      ],
      [
        'follower.ts',
        'success: true, matchIndex,',
        'success: true, matchIndex: matchIndex - state.log.snapshotIndex,',
      ],
    ],
    /replied matchIndex \d+ to an AppendEntries/,
    /^A follower acknowledges/,
  ],
  [
    'a follower that stores entries with the term of the message',
    'B29',
    [
      [
        'follower.ts',
        'entries.slice(firstNew)',
        'entries.slice(firstNew).map((entry) => ({ ...entry, term: step.state.currentTerm }))',
      ],
    ],
    /refused an AppendEntries .* but its entry at index \d+ must be/,
    /with the entry’s own term/,
  ],
  [
    'votes that are kept from the last election',
    'A10',
    [
      NO_PRE_VOTE,
      [
        'election.ts',
        'votes: new Set([id])',
        "votes: state.role.kind === 'candidate' ? state.role.votes : new Set([id])",
      ],
    ],
    /only with votes of earlier elections: s2 in term 1/,
    /^Begin each election with a new set/,
  ],
  [
    'a vote that comes after its election',
    'A10',
    [NO_PRE_VOTE, ['election.ts', ' || reply.term !== term', '']],
    /only with votes of earlier elections/,
    /^Drop a reply/,
  ],
  [
    'a follower that counts votes',
    'C15',
    [
      [
        'election.ts',
        'const { role, currentTerm } = step.state;',
        "if (step.state.role.kind === 'follower') step.state.role = { kind: 'candidate', isPreVote: false, votes: new Set() }; const { role, currentTerm } = step.state;",
      ],
    ],
    /has not asked for votes since its crash/,
    /^Count a vote only while/,
  ],
  [
    'a commit before the check of the log',
    'B30',
    [
      [
        'follower.ts',
        'followLeader(step, from);',
        'followLeader(step, from); state.commitIndex = Math.max(state.commitIndex, Math.min(request.leaderCommit, request.prevLogIndex));',
      ],
      [
        'follower.ts',
        'appendNew(step, request);',
        'appendNew(step, request); applyCommitted(step);',
      ],
    ],
    /had refused an AppendEntries with leaderCommit/,
    /^Raise commitIndex only after/,
  ],
  [
    'a follower that ignores InstallSnapshot',
    'D3',
    [['installation.ts', 'followLeader(step, from);', 'if (index > 0) return;']],
    /no server has ever sent an InstallSnapshotReply/,
    /^Handle InstallSnapshot/,
  ],
  [
    'a snapshot before its last command',
    'D28',
    [
      [
        'commit.ts',
        'const { term, command } = entry;',
        'const { term, command } = entry; if (index - log.snapshotIndex >= SNAPSHOT_AFTER_ENTRIES) takeSnapshot(step);',
      ],
    ],
    /announced its snapshot up to index \d+ \(#\d+\) before/,
    /^Perform the command first/,
  ],
  [
    'lastApplied that survives a restart',
    'C1',
    [
      [
        'server.ts',
        'if (end > 0)',
        'this.state.lastApplied = this.state.log.entries.length; if (end > 0)',
      ],
    ],
    /has not applied index \d+ again/,
    /^A crash empties the store/,
  ],
  [
    'a journal that begins at 0 after a restart',
    'C1',
    [['server.ts', 'this.journalEnd = end;', 'this.journalEnd = 0;']],
    /wrote journal\/0/,
    /^Keep the end/,
  ],
  [
    'a leader that commits only its last index',
    'B18',
    [['commit.ts', 'index <= state.commitIndex ||', 'index < lastIndex(state.log) ||']],
    /has not applied x ← missed either/,
    /^Commit the highest index/,
  ],
  [
    'a read that is sent as a command',
    'F2.1',
    [
      [
        'client.ts',
        "{ kind: 'ClientRead', session, key, by }",
        "{ kind: 'ClientCommand', session, command: request }",
      ],
    ],
    /undefined/,
    /c1 sent the request 'read' as a ClientCommand/,
  ],
  [
    'a loop after a change without its output',
    'E2.1',
    [
      [
        'commit.ts',
        "effects.push({ kind: 'output', output: 'reconfigured', data: { index, members } });",
        '',
      ],
      // The error stops the run sooner than the limit of events would.
      [
        'server.ts',
        'const members = [...rest, request.server];',
        "const members = [...rest, request.server]; if (step.nowMs > 2000) throw new Error('too many changes');",
      ],
    ],
    /too many changes/,
    /answered 'reconfigured', and no server has that output/,
  ],
  [
    'a deposed leader that deletes its uncommitted entries',
    'B23',
    [
      [
        'terms.ts',
        "if (role.kind !== 'leader') return;",
        "if (role.kind !== 'leader') return; remember(step, { kind: 'append', after: state.commitIndex, entries: [] });",
      ],
    ],
    /has heard no other leader since/,
    /keeps its whole log/,
  ],
  [
    'a snapshot that has currentTerm after a restart',
    'D11',
    [
      ALWAYS_A_CONFLICT_INDEX,
      [
        'records.ts',
        'restore(state.machine, state.snapshot.machine);',
        'if (state.log.snapshotIndex > 0) state.log.snapshotTerm = state.currentTerm; restore(state.machine, state.snapshot.machine);',
      ],
    ],
    /whose entry has term \d+\. Now it refuses that index with conflictTerm/,
    /^The term of a snapshot/,
  ],
  [
    'a second snapshot at the same index that loses its term',
    'D33',
    [
      ALWAYS_A_CONFLICT_INDEX,
      [
        'compaction.ts',
        'if (index <= state.log.snapshotIndex) return;',
        "if (index <= state.log.snapshotIndex) { if (state.role.kind === 'follower') state.log.snapshotTerm = 0; return; }",
      ],
      [
        'commit.ts',
        '>= SNAPSHOT_AFTER_ENTRIES',
        '>= SNAPSHOT_AFTER_ENTRIES || state.machine.store.size === 130',
      ],
    ],
    /refuses that index with conflictTerm 0/,
    /^The term of a snapshot/,
  ],
  [
    'a transfer whose timer begins again with each TimeoutNow',
    'E3.6',
    [
      [
        'transfer.ts',
        'leader.mayHoldLease = false;',
        "step.effects.push({ kind: 'timer', name: 'transfer', delayMs: 150 });",
      ],
    ],
    /every TimeoutNow is lost/,
    /^Set the timer of a transfer once/,
  ],
  [
    'a command that is skipped because a read had the number before it',
    'F2.26',
    [
      [
        'commit.ts',
        'const { term, command } = entry;',
        'const { term, command, session } = entry; if (session.sequence > (machine.sessions.get(session.client)?.sequence ?? 0) + 1) return;',
      ],
    ],
    /no server has applied it\. Number 2 was a read/,
    /^A read is not in the log/,
  ],
  [
    'a candidate that takes a command',
    'B10',
    [
      NO_PRE_VOTE,
      [
        'server.ts',
        '      const { command } = request;\n',
        "      const { command } = request;\n      const { currentTerm: term } = state;\n      if (state.role.kind === 'candidate') for (const to of state.members) if (to !== state.id) step.effects.push({ kind: 'send', to, message: { kind: 'AppendEntries', term, prevLogIndex: 0, prevLogTerm: 0, entries: [{ term, kind: 'command', command }], leaderCommit: 0 } });\n",
      ],
    ],
    /has not said that it is elected. It took a command/,
    /^Only a leader appends a command/,
  ],
  [
    'a candidate that needs the votes of all',
    'A3',
    [NO_PRE_VOTE, ['election.ts', 'votes < majority(members.length)', 'votes < members.length']],
    /had the votes of s\d and s\d for term \d+, a majority of 3/,
    /^A candidate counts its own vote/,
  ],
  [
    'a follower that knows a leader and ignores its timeout',
    'A3',
    [
      [
        'election.ts',
        'if (mayBeElected(state))',
        "if (state.role.kind !== 'follower' || state.role.leader === null)",
      ],
    ],
    /Its timer has fired since \(#\d+\), and no follower has asked for votes/,
    /also if it knows a leader/,
  ],
  [
    'a follower that accepts a prevLogTerm below its own',
    'B13',
    [
      [
        'follower.ts',
        'termAt(log, prevLogIndex) === prevLogTerm',
        '(termAt(log, prevLogIndex) ?? -1) >= prevLogTerm',
      ],
    ],
    /It goes wrong at #\d+: s\d accepted an AppendEntries/,
    /^Refuse AppendEntries/,
  ],
  [
    'a lone server without a timer after its restart',
    'C10',
    [
      [
        'server.ts',
        '    this.step((step) => step.effects.push',
        '    if (end === 0) this.step((step) => step.effects.push',
      ],
    ],
    /restarted, and has no timer/,
    /^A crash clears all timers/,
  ],
  [
    'entries that are sent from inside the snapshot',
    'D6',
    [
      [
        'replication.ts',
        'progress.nextIndex <= log.snapshotIndex',
        'progress.nextIndex < log.snapshotIndex',
      ],
      ['replication.ts', 'Math.max(nextIndex - 1, log.snapshotIndex)', 'nextIndex - 1'],
      ALWAYS_A_CONFLICT_INDEX,
    ],
    /an AppendEntries that begins inside it/,
    /^If nextIndex is log.snapshotIndex or lower/,
  ],
];

test.each(MISTAKES)(
  'the report on %s begins at the wrong step',
  async (_, id, edits, cause, advice) => {
    const found = await findingWith('raft', edits, id);
    expect(found.sentence).toMatch(cause);
    expect(found.advice).toMatch(advice);
  },
);

test('the trace has the sentence of the report', async () => {
  const [, id, edits] = MISTAKES[0] as (typeof MISTAKES)[0];
  const test = (await testsOf('raft')).find((one) => one.id === id) as LabTest;
  const subject = await editedReference('raft', edits);
  const failure = (await test
    .run(subject, { seed: 1, runs: 1 })
    .catch((thrown: unknown) => thrown)) as LabFailure;
  let trace = '';
  const report = await reportFailure(test, subject, failure, {
    seed: 1,
    onTrace: (text) => (trace = text),
  });
  expect(readTrace(trace).trace?.violations[0]?.message).toBe(report.violation.sentence);
});

interface Explained {
  readonly ORDINARY_SCENES: readonly string[];
  readonly wrongOrMissingStep: (
    cluster: Cluster,
    scene: LabTest,
  ) => { readonly sentence: string } | undefined;
}

test.each(['solution', 'another-solution'] as const)('%s makes no wrong step', async (source) => {
  const labDir = join(import.meta.dirname, '../../labs/raft');
  const { ORDINARY_SCENES, wrongOrMissingStep } = (await import(
    join(labDir, 'tests/causes/explained.ts')
  )) as Explained;
  const subject = await loadSubject({ labDir, source });
  const scenes = (await testsOf('raft')).filter(({ id }) => ORDINARY_SCENES.includes(id));
  expect(scenes).toHaveLength(ORDINARY_SCENES.length);
  for (const scene of scenes) {
    const clusters: Cluster[] = [];
    const cluster: Subject['cluster'] = (spec, place) => {
      const made = subject.cluster(spec, place);
      clusters.push(made);
      return made;
    };
    await scene.run({ ...subject, cluster }, { seed: 1, runs: 1 });
    const found = clusters.flatMap((one) => wrongOrMissingStep(one, scene) ?? []);
    expect(found.map(({ sentence }) => `${scene.id}: ${sentence}`)).toEqual([]);
  }
});

test('E2.7 names the command that a leader drops when it removes itself', async () => {
  const stepDown = 'becomeFollower(step, null);';
  const edit: Edit = ['commit.ts', stepDown, `{ role.proposals.clear(); ${stepDown} }`];
  const [failure] = await failuresWith('raft', [edit], 'E2.7');
  expect(failure?.violation.sentence).toMatch(/committed its own removal .* r\d+ .* still waited/);
  expect(failure?.advice).toContain("{ kind: 'deposed' }");
});

test.each<Edit>([
  ['commit.ts', "answer(step, asker, { kind: 'reconfigured', members })", ''],
  ['commit.ts', "answer(step, asker, { kind: 'applied', index, result })", ''],
  ['membership.ts', "respond(step, id, { kind: 'refused', why })", ''],
])('E2.7 blames no removal if %s lacks %s', async (...edit) => {
  const [failure] = await failuresWith('raft', [edit], 'E2.7');
  expect(failure?.violation.sentence).not.toContain('its own removal');
});

test('F2.7 does not blame the lease if an unwritten key reads null', async () => {
  const [failure] = await failuresWith('raft', [['reads.ts', "?? ''", '?? null']], 'F2.7');
  expect(failure?.violation.sentence).toContain('was null, which is not a text');
  expect(failure?.advice).toContain('never written holds the empty text');
});

test.each([
  ['B22', 'leader-gives-up-on-a-follower', /has sent none to s3 since #/],
  ['B35', 'entries-commit-the-whole-log', /AppendEntries that ends at index 64/],
  ['E2.12', 'restarts-with-the-members-of-its-snapshot', /applied its own removal/],
  ['E2.23', 'a-snapshot-overrides-later-members', /entry \((#\d+)\)[^]*\1 .*snapshot-installed/],
  ['E2.27', 'votes-only-for-known-members', /s1 refused n1/],
  ['C5', 'longer-is-newer', /What to do +Before you grant a vote/],
  ['C7', 'candidate-refuses-its-leader', /It goes wrong at #\d+: s\d refused/],
])('%s leads to the mistake of %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/raft');
  const [result] = await runTests({
    tests: (await testsOf('raft')).filter((one) => one.id === id),
    subject: await loadSubject({ labDir, source: { mutant } }),
  });
  expect(result?.failure?.text).toMatch(said);
});

test('B8 blames no slow search if a leader skips the entries beyond its limit for a message', async () => {
  const edits: Edit[] = [
    ['replication.ts', '1 : Infinity', '1 : 8'],
    ['replication.ts', '+= entries.length', '= log.snapshotIndex + log.entries.length + 1'],
  ];
  const [failure] = await failuresWith('raft', edits, 'B8');
  expect(failure?.violation.sentence).toMatch(/had found where their logs agree/);
  expect(failure?.advice).toContain('behind the last entry of that message');
});

test('B8 blames the search if a leader goes back one entry with each refusal', async () => {
  const edit: Edit = ['leader.ts', 'Math.min(guess, prevLogIndex)', 'prevLogIndex'];
  const [failure] = await failuresWith('raft', [edit], 'B8');
  expect(failure?.advice).toMatch(/conflictIndex/);
});

const NO_SAVED_SESSIONS: Edit = ['machine.ts', 'sessions: [...sessions]', 'sessions: []'];
const NO_RESTORED_SESSIONS: Edit = ['machine.ts', 'new Map(sessions)', 'new Map()'];

test.each(['F.6', 'F.13', 'F.19', 'F.24'])(
  '%s says that a snapshot lacks the sessions only if it does',
  async (id) => {
    const [unsaved] = await failuresWith('raft', [NO_SAVED_SESSIONS], id);
    expect(unsaved?.violation.sentence).toContain('did not have the name of the session');
    const [unrestored] = await failuresWith('raft', [NO_RESTORED_SESSIONS], id);
    expect(unrestored?.violation.sentence).not.toContain('did not have the name of the session');
  },
);

test.each<[mistake: string, id: string, edit: Edit, said: RegExp]>([
  [
    'a candidate that names its present term as that of its log',
    'C18',
    [
      'election.ts',
      'lastLogTerm: lastTerm(log)',
      'lastLogTerm: state.currentTerm - (isPreVote ? 0 : 1)',
    ],
    /has sent or received that index only with term/,
  ],
  [
    'a restart that loses the index of the configuration',
    'E2.12',
    ['records.ts', 'state.commitIndex =', 'state.membersIndex = 0; state.commitIndex ='],
    /has asked for no votes since/,
  ],
  [
    'a candidate that needs a majority of the first members',
    'E2.12',
    ['election.ts', 'majority(members.length)', 'majority(step.state.snapshot.members.length)'],
    /says yes to it each time/,
  ],
  [
    'a client that takes the empty key for none',
    'F2.26',
    ['client.ts', "request.kind === 'read'", "request.kind === 'read' && request.key"],
    /get ''/,
  ],
  [
    'a session that later commands change inside a snapshot',
    'F.10',
    [
      'machine.ts',
      '{ sequence: session.sequence, result }',
      'Object.assign(machine.sessions.get(session.client) ?? {}, { sequence: session.sequence, result })',
    ],
    /Copy\s+each\s+of\s+them\s+into\s+the\s+snapshot/,
  ],
  [
    'a refusal of a pre-vote with the term of the question',
    'E1.6',
    ['election.ts', 'voteGranted ? request.term : state.currentTerm', 'request.term'],
    /A refusal has the currentTerm of the voter/,
  ],
  [
    'a candidate that asks the first members',
    'E2.6',
    ['election.ts', 'of others(state))', 'of state.snapshot.members.filter((one) => one !== id))'],
    /It asks s1, s2, s3 for votes, and not n\d/,
  ],
  [
    'a leader that commits with one of two members',
    'E2.19',
    ['commit.ts', 'majority(members.length) - 1', 'Math.floor((members.length - 1) / 2)'],
    /n1 had not acknowledged that index/,
  ],
  [
    'a lone leader that waits for a second copy',
    'E2.19',
    ['commit.ts', 'majority(members.length) - 1', 'Math.max(1, majority(members.length) - 1)'],
    /is the only member, and a majority by itself/,
  ],
  [
    'a client that keeps its name after a restart',
    'F.11',
    ['client.ts', 'this.random.integer(0, 0xff_ff_ff_ff)', '0'],
    /so servers take it for a retry/,
  ],
])('the report on %s in %s names the cause', async (_mistake, id, edit, said) => {
  const [failure] = await failuresWith('raft', [edit], id);
  expect(`${failure?.violation.sentence} ${failure?.advice}`).toMatch(said);
});

test('C23 names a torn key that the server had written before, also if its read does not throw', async () => {
  const [failure] = await failuresWith(
    'raft',
    [
      ['server.ts', 'journalEnd: JournalEnd = 0;', '$& all: unknown[] = [];'],
      [
        'server.ts',
        'const { records, end } = readJournal(this.disk);',
        `try { this.all = (this.disk.read('state') ?? []) as unknown[]; } catch { this.all = []; }
        const [records, end] = [this.all, this.all.length];`,
      ],
      [
        'server.ts',
        'const { disk, journalEnd } = this;',
        "$& this.all = [...this.all, record]; return disk.write('state', this.all);",
      ],
    ],
    'C23',
  );
  expect(failure?.violation.sentence).toMatch(
    /tore a write to 'state', which s\d had written in #/,
  );
  expect(failure?.advice).toMatch(/^Write no key twice/);
});

test('F.8 names a session and a number that are joined into one text', async () => {
  const [failure] = await failuresWith(
    'raft',
    [
      [
        'client.ts',
        'this.session = `${this.id}/${this.random.integer(0, 0xff_ff_ff_ff)}`;',
        `const life = this.disk.keys().length + 1;
        this.disk.write('life' + life, life);
        this.disk.sync();
        this.session = this.id + '/' + life;`,
      ],
      ['machine.ts', 'set(session.client,', 'set(session.client + session.sequence,'],
      ['machine.ts', 'get(client)', 'get(client + sequence)'],
    ],
    'F.8',
  );
  expect(failure?.violation.sentence).toMatch(/Joined into one text, both are 'c1\/111'/);
});
