/**
 * The revision of the simulator's rules, which each trace names. It rises when a correction of the simulator, or of the code that a lab
 * gives, changes the run of some seed.
 *
 * 1. Traces without a revision.
 * 2. In a crash with `disk: 'reordered'`, no write overtakes a slow sync. The journal that lab raft gives syncs its records at a restart.
 * 3. A message that meets a full queue uses no bandwidth. A property restarts all nodes that recover before it checks its goal.
 * 4. A jump of the clock moves neither a service's timers nor its `performance.now()`, which begins at 0 after a restart. Runs of labs are unchanged.
 * 5. A timer with a positive delay waits at least a microsecond. Before, a delay below half of one was rounded to 0.
 * 6. A service goes on after an error that its listener on `process` takes, callbacks run between two chunks of its data, and a signal closes its server. Runs of labs are unchanged.
 * 7. In a service, `fetch` has its default time-outs, and `AsyncLocalStorage` and a lookup of `localhost` work. Runs of labs are unchanged.
 * 8. In a service, four things fail as in Node.js: a body of DELETE or GET without a length, an unknown method such as `patch`, a `transfer-encoding` in `fetch`, and a connection beyond `maxConnections`. An unread body throws the reason of its abort. Runs of labs are unchanged.
 * 9. With `insideHandlers`, a search also keeps a copy of a message whose handler crashes, and crashes inside a restart `at once`. A counterexample is played with the search's `disk`, crashes inside `onStart`, and first draws. Outside of labs, a goal gets time for the backlog of a slow link. Runs of labs' tests are unchanged.
 * 10. In a service, a closed HTTP server keeps serving a busy connection, an agent without keep-alive sends `connection: close`, and `request.signal`, `debounce` and `throttle` work. Outside of labs, storms follow the cases of a property. Runs of labs are unchanged.
 * 11. `using` in a loop throws no error of an earlier round. In a service, async generators take the turns of Node.js, cookies stay apart, and a promised timer refuses a text. Runs of the labs' references are unchanged.
 */
export const SIMULATOR_REVISION = 11;
