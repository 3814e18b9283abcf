import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { defineContract } from '@netsplit/harness';
import { signAs } from '@netsplit/simulator';
import { openProgram } from '../src/index.ts';
import { LANGUAGE_NAMES, LANGUAGES } from '../src/language.ts';
import { isInstalled, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

const contract = defineContract({ lab: 'probe', roles: { probe: 'Probe' } });

/** A node reads a pre-prepare as the starter's type. It answers whether that is valid, and signs it anew. */
const SOURCES = {
  python: `from contract import PrePrepare
from netsplit import Node, run, sign, verify
class Probe(Node):
    def on_request(self, id, request):
        message = PrePrepare(**{**request, "view": float(request["view"])})
        self.respond(id, [verify(message), sign(message)])
run({"probe": Probe})`,
  go: `package main
import "lab/netsplit"
type Probe struct{ netsplit.Node }
func (n *Probe) OnRequest(id string, request netsplit.Value) {
	message := netsplit.As[PrePrepare](request)
	message.Kind = ""
	n.Respond(id, []any{netsplit.Verify(message), netsplit.Sign(message)})
}
func main() { netsplit.Run(netsplit.Roles{"probe": &Probe{}}, nil) }`,
  rust: `#[macro_use]
mod netsplit;
mod contract;
use netsplit::{verify, Handlers, Node, Value};
data! { #[derive(Default)] struct Probe {} }
impl Handlers for Probe {
    fn on_request(&mut self, node: &mut Node, id: &str, request: Value) {
        if let contract::PbftMessage::PrePrepare(message) = request.to() {
            node.respond(id, &(verify(&message), node.sign(&message)))
        }
    }
}
fn main() { netsplit::run(&[netsplit::role::<Probe>("probe")], &[]) }`,
};

const request = signAs('c1', { kind: 'request', timestamp: 1, text: '<Zürich>' });
const content = { kind: 'pre-prepare', view: 0, sequence: 10, digest: 'd1', request };
const signed = signAs('s1', content);

const MESSAGES = [
  [true, signed],
  [true, signAs('s1', { ...content, request: null })],
  [false, { ...signed, signer: 's2' }],
  [false, { ...signed, request: { ...request, text: '' } }],
] as const;

for (const language of LANGUAGE_NAMES) {
  test.skipIf(!isInstalled(language))(
    `${language} makes and checks the simulator’s signatures`,
    async () => {
      const cwd = await starterOf(language, 'byzantine-agreement');
      writeFileSync(join(cwd, LANGUAGES[language].main), SOURCES[language]);
      const subject = openProgram({ command: '.', cwd, contract });
      onTestFinished(() => subject.close());
      const cluster = subject.cluster({ nodes: { n1: 'probe' } });
      const asked = MESSAGES.map(([, message]) => cluster.request('n1', message));
      await cluster.runFor(1);
      expect(asked.map(({ response }) => response)).toEqual(
        MESSAGES.map(([isValid, message]) => [isValid, signAs('n1', message)]),
      );
    },
  );
}
