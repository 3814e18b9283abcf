import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { isReport, periods } from '../group.ts';
import { amongPuppets, losePings, nextSent } from '../puppets.ts';
import { askWhileUnwell } from './asking-unwell.ts';
import { ruinHealth, WORST_HEALTH } from './ruined-health.ts';

export const worstHealth = labTest<Swim>({
  id: 'E14',
  title: 'at the worst health, a member still suspects others and does all its work',
  reading: { work: 'dadgar-2018', section: 'IV-A, Local Health Aware Probe' },
  guide:
    'First make E2 and E4 pass. Your health changes how long a probe lasts, and never its verdict. Suspect the target of each failed probe: otherwise a crash stays unnoticed among members that are all unwell.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 6, 'lifeguard');
    // No ack may make the health better after the refutations. So they come during a probe that fails.
    losePings(cluster);
    const during = await nextSent(cluster, 'ping');
    await ruinHealth(cluster, 'm1');
    const after = await nextSent(cluster, 'ping');
    const longest = WORST_HEALTH + 1;
    await cluster.runFor(periods(longest) + 50);
    for (const probe of [during, after]) {
      cluster.expect(
        cluster.outputs('believes').some((act) => isReport(act) && act.data.member === probe.to),
        `m1 refuted ${WORST_HEALTH + 1} suspicions of itself ${probe === during ? 'during' : 'before'} its probe of ${probe.to}, which got no ack. After the longest period, ${periods(longest)} ms, it does not suspect ${probe.to}`,
        probe,
      );
    }
    await askWhileUnwell(subject);
  },
});
