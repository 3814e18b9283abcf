import { tests } from '../../labs/raft/tests/index.ts';
console.log(tests.map(t=>t.id+(t.kind==='example'?'':':'+t.kind)).join(' '));
