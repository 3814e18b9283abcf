import { withBase } from 'vitepress';
import {
  computed,
  type ComputedRef,
  onMounted,
  onUnmounted,
  type Ref,
  ref,
  useTemplateRef,
} from 'vue';
import type { Shown } from '../traces/make.ts';
import { data as labs, type ShownLab } from './labs.data.ts';

/** The scenarios of a lab, with the chosen scenario and event. */
export interface LabStage {
  readonly lab: ComputedRef<ShownLab | undefined>;
  readonly chosen: Readonly<Ref<number>>;
  readonly scenario: ComputedRef<Shown | undefined>;
  /** The address of the scenario's trace. */
  readonly src: ComputedRef<string>;
  /** The shown event. Undefined if the scenario's story names no event. */
  readonly at: Ref<number | undefined>;
  choose(index: number): void;
  show(event: number | undefined): void;
}

/** The logic of `lab-stage.vue`, whose template has an element called `stage`. */
export function useLabStage(name: () => string): LabStage {
  const stage = useTemplateRef<HTMLElement>('stage');
  const lab = computed(() => labs.find((one) => one.name === name()));
  const chosen = ref(0);
  const scenario = computed(() => lab.value?.scenarios[chosen.value]);
  const at = ref(beginningOf(scenario.value));

  function choose(index: number): void {
    chosen.value = index;
    at.value = beginningOf(scenario.value);
    // A link to the scenario that the address still names would do nothing.
    history.replaceState(history.state, '', `#step-${scenario.value?.id ?? ''}`);
  }

  function show(event: number | undefined): void {
    // The reader may have stepped away inside the frame, and Vue passes on only changes.
    if (event === at.value)
      stage.value?.querySelector('netsplit-trace')?.setAttribute('at', String(event));
    at.value = event;
  }

  /** Opens the scenario that a link in the handout names, such as `#step-lost-reply`. */
  function followHash(): void {
    const id = /^#step-(.+)$/.exec(location.hash)?.[1];
    const index = lab.value?.scenarios.findIndex((one) => one.id === id) ?? -1;
    if (index < 0) return;
    choose(index);
    stage.value?.scrollIntoView();
  }

  onMounted(() => {
    window.addEventListener('hashchange', followHash);
    followHash();
  });
  onUnmounted(() => window.removeEventListener('hashchange', followHash));

  return {
    lab,
    chosen,
    scenario,
    src: computed(() => withBase(`/traces/${name()}/${scenario.value?.id ?? ''}.trace.gz`)),
    at,
    choose,
    show,
  };
}

/** The first event that a scenario's story names. */
function beginningOf(scenario: Shown | undefined): number | undefined {
  return scenario?.story.find(({ event }) => event !== undefined)?.event;
}
