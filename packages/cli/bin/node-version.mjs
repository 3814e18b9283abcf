// Every command of ours passes through here before it loads anything else, perhaps on a Node that is years old: plain,
// old syntax on purpose, so that such a Node says this sentence instead of a syntax error.
var OLDEST = 26;

/** The sentence for whoever has this version of Node, or undefined when it is new enough. */
export function complaintAboutNode(version, executable) {
  if (parseInt(version, 10) >= OLDEST) return undefined;
  return (
    'Netsplit needs Node ' +
    OLDEST +
    ' or newer, and this is Node ' +
    version +
    ' (' +
    executable +
    ').\n' +
    'Install a current one from https://nodejs.org (or, with nvm: nvm install ' +
    OLDEST +
    '), then run this again.'
  );
}

/** Ends the process with a clear sentence when Node is too old. */
export function requireNode() {
  var complaint = complaintAboutNode(process.versions.node, process.execPath);
  if (complaint === undefined) return;
  console.error(complaint);
  process.exit(3);
}
