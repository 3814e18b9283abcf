import { MARKER } from '@netsplit/course';
import { describe, expect, it } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

function labOfAHandout(): LoneLab {
  const lab = new LoneLab();
  for (const kept of ['solution', 'mutants']) lab.remove(kept);
  lab.write(MARKER, JSON.stringify({ netsplitHandout: 1, labs: ['echo'], staff: false }));
  return lab;
}

describe('in a handout', () => {
  it.each([
    [['test', '.', '--solution'], 'solution is not in a handout: run your own code'],
    [['verify', '.'], 'The reference of echo is not in this handout.'],
    [
      ['simulate', '.', '--solution', '--seed', '3'],
      'The reference of echo is not in this handout.',
    ],
    [['simulate', '.', '--solution', '--plot', 'x.svg'], 'is not in this handout.'],
    [['view', '.', '--solution', '--nodes', '3'], 'The reference of echo is not in this handout.'],
    [['hunt', '.'], 'echo has no bug hunts here'],
    [['grade', '--one', 'x', '--lab', '.'], 'netsplit grade is for instructors'],
    [['handout', '.', '--out', 'x'], 'netsplit handout is for instructors'],
    [['new', 'lab', 'leases'], 'netsplit new lab is for instructors'],
    [['new', 'mutant', '.', 'forgets'], 'netsplit new mutant is for instructors'],
    [['new', 'mutant', '.', '--mend'], 'netsplit new mutant is for instructors'],
  ])('%j says that it lacks what that needs', async (args, said) => {
    const { trouble, exitCode } = await typed(labOfAHandout(), ...args);
    expect(trouble?.message).toContain(said);
    expect(exitCode).toBe(3);
  });
});

describe('the labs to hand out', () => {
  it('include those that are named beside `all`', async () => {
    const { trouble } = await typed(new LoneLab(), 'handout', 'all', 'leases', '--out', 'x');
    expect(trouble?.message).toContain('There is no lab "leases"');
  });

  it('need tests that agree with lab.json', async () => {
    const lab = new LoneLab();
    lab.write('tests/index.ts', lab.read('tests/index.ts').replace("id: 'B1'", "id: 'B2'"));
    expect((await typed(lab, 'handout', '.', '--out', 'x')).trouble?.message).toContain('B2');
  });

  it('cannot share a name', async () => {
    const { trouble } = await typed(new LoneLab(), 'handout', '.', new LoneLab().dir, '--out', 'x');
    expect(trouble?.message).toContain('Two labs have the name echo');
  });
});
