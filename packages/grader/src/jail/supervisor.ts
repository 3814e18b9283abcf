// Bubblewrap's `--die-with-parent` works only after the jail has started. If bubblewrap dies earlier, the jail stays behind:
// https://github.com/containers/bubblewrap/issues/633. So a shell outside the jail gets all signals, and ends both in order.
import { spawnSync } from 'node:child_process';

/** The signal that ends a jail. SIGKILL would end only its supervisor. */
export const END_SIGNAL = 'SIGTERM';

/** The supervisor needs this descriptor, so a jail cannot inherit it. A shell can name none above 9. */
export const SUPERVISOR_FD = 9;

const SIGNALS = 'HUP INT QUIT TERM';

/** Once bubblewrap is stopped, it cannot make a child. Its child is the first process of a namespace: all others die with it. */
const END = `
  trap '' ${SIGNALS}
  if [ -n "$!" ]; then
    while kill -STOP $! && read -r _ _ state _ </proc/$!/stat; do
      case $state in [RSD]) ;; *) break ;; esac
    done
    first=
    read -r first _ </proc/$!/task/$!/children
    kill -KILL $first $!
    wait
  fi 2>&-
  kill -KILL $$`;

/** Its arguments are the grader's process id and the command. A background command gets the standard input only through a copy. */
const SCRIPT = `end() {${END}
}
trap end ${SIGNALS}
[ "$PPID" = "$1" ] || exit 1
shift
exec ${SUPERVISOR_FD}<&0
{ trap '' ${SIGNALS}; exec "$@" <&${SUPERVISOR_FD} ${SUPERVISOR_FD}<&-; } &
wait $!`;

const ON_PARENT_DEATH = ['--pdeathsig', END_SIGNAL];

let isSupported: boolean | undefined;

/** The words to put before the command of a jail. None, if this machine's setpriv is missing or too old. */
export function supervisor(): readonly string[] {
  isSupported ||= spawnSync('setpriv', [...ON_PARENT_DEATH, 'true']).status === 0;
  if (!isSupported) return [];
  return ['setpriv', ...ON_PARENT_DEATH, '/bin/sh', '-c', SCRIPT, 'jail', String(process.pid)];
}
