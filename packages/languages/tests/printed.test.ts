import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { defineContract, labTest, runTests, type Protocol, type Subject } from '@netsplit/harness';
import { openProgram, type ProgramSubject } from '../src/index.ts';
import { LANGUAGE_NAMES, LANGUAGES } from '../src/language.ts';
import { isInstalled, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

const contract = defineContract({ lab: 'probe', roles: { probe: 'Probe' }, functions: ['say'] });

interface Probe extends Protocol {
  functions: { say(text: string): unknown };
}

/** A node prints each request, and `say` prints its argument. */
const SOURCES = {
  python: `import logging
from netsplit import Node, run
class Probe(Node):
    def on_request(self, id, request):
        logging.warning(request)
def say(text):
    print(text, end="")
    return 0
print("before the first line")
run({"probe": Probe}, {"say": say})`,
  go: `package main
import ("fmt"; "log"; "lab/netsplit")
type Probe struct{ netsplit.Node }
func (n *Probe) OnRequest(id string, request netsplit.Value) {
	log.SetFlags(log.Lmicroseconds)
	log.Println(netsplit.As[string](request))
	if netsplit.As[string](request) == "wait" { <-make(chan int) }
}
func main() {
	fmt.Println("before the first line")
	netsplit.Run(netsplit.Roles{"probe": &Probe{}}, netsplit.Functions{"say": func(text string) int { fmt.Print(text); return 0 }})
}`,
  rust: `#[macro_use]
mod netsplit;
use netsplit::{Handlers, Node, Value};
data! { #[derive(Default)] struct Probe {} }
impl Handlers for Probe {
    fn on_request(&mut self, _: &mut Node, _: &str, request: Value) { println!("{}", request.to::<String>()) }
}
fn main() {
    eprintln!("before the first line");
    netsplit::run(&[netsplit::role::<Probe>("probe")], &[("say", |args| { print!("{}", args[0].to::<String>()); Value::Null })])
}`,
};

for (const language of LANGUAGE_NAMES) {
  describe.skipIf(!isInstalled(language))(`the report of a program in ${language}`, () => {
    let subject: ProgramSubject;
    beforeAll(async () => {
      const cwd = await starterOf(language, 'first-contact');
      writeFileSync(join(cwd, LANGUAGES[language].main), SOURCES[language]);
      subject = openProgram({ command: '.', cwd, contract });
    });
    afterAll(() => subject.close());

    async function failureOf(run: (code: Subject) => Promise<void>) {
      const tests = [
        labTest({ id: 'A1', title: 'fails', reading: { work: '', section: '' }, run }),
      ];
      return (await runTests({ tests, subject }))[0]?.failure;
    }

    const afterRequests = (...texts: string[]) =>
      failureOf(async (code) => {
        const cluster = code.cluster({ nodes: { n1: 'probe', n2: 'probe' } });
        const asked = texts.map((text, at) => cluster.request(`n${(at % 2) + 1}`, text));
        await cluster.runFor(1);
        cluster.expect(false, 'no node has answered', asked.at(-1));
      });

    test('shows each printed line with its event and node', async () => {
      const failure = await afterRequests('one', 'Zürich');
      expect(failure?.text).toMatch(/Your code printed\n +#3  n1  .*one\n +#4  n2  .*Zürich$/);
      expect(failure?.text).not.toContain('differently');
    });

    test('shows the lines of a function', async () => {
      const failure = await failureOf(async (code) => {
        const functions = (code as Subject<Probe>).functions();
        for (const text of ['one\r\ntwo', 'three']) functions.call('say', text);
        functions.expect(false, 'say is wrong');
      });
      expect(failure?.calls?.printed.map(({ call, text }) => `${call} ${text}`)).toEqual([
        '1 one',
        '1 two',
        '2 three',
      ]);
    });

    test('keeps the end of a long output, and the lines after it', async () => {
      const long = `${'a line of the output\n'.repeat(60_000)}the end`;
      const lines = (await afterRequests(long, 'two', 'three'))?.printed?.map(({ text }) => text);
      expect(lines?.[0]).toContain('left out');
      expect(lines?.slice(-3).join()).toMatch(/^the end,.*two,.*three$/);
    });

    if (language !== 'go') return;

    test('explains a handler that waits for a channel', async () => {
      expect((await afterRequests('wait'))?.text).toMatch(/node\.go:7.*A handler cannot wait/s);
    });
  });
}
