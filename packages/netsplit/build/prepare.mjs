// npm runs `prepare` after each installation in a clone, where nothing has to be compiled, and after the one that it makes itself
// to pack a git dependency. This variable, which keeps npm from preparing a repository twice, is set in the second case only.
if (process.env['_PACOTE_NO_PREPARE_'] !== undefined) await import('./build.ts');
