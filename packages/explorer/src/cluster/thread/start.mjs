// Starts the second thread. In a clone its program is TypeScript, which Node 20 cannot run by itself.
const program = new URL('./expand-batches.ts', import.meta.url);
if (!program.pathname.endsWith('js') && !process.features.typescript) {
  const { register } = await import('tsx/esm/api');
  register();
}
await import(program.href);
