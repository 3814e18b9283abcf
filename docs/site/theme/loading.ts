import { onMounted, type Ref, ref } from 'vue';

/** True until the page's script runs. The browser shows the page earlier, and would lose a click on an enabled control. */
export function useLoading(): Readonly<Ref<boolean>> {
  const isLoading = ref(true);
  onMounted(() => (isLoading.value = false));
  return isLoading;
}
