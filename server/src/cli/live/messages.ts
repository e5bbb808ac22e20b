import { tr } from '#core/base';

/** The messages of `import` when it reads a running cluster from PD or Prometheus. */
export const messages = {
  reading: tr('Reading {address}'),
  badUrl: tr('--{flag} needs an http or https address without a query, like {example}.'),
  passwordInUrl: tr(
    'The address of --{flag} has a password, which other users of this machine can see. Remove it and set {variable}.',
  ),
  needsUser: tr(
    '{variable} is set, but the address of --{flag} has no user. Write it like https://USER@HOST.',
  ),
  unencrypted: tr(
    '{variable} would travel unencrypted to {address}, so nothing was sent. Use https:// or an SSH tunnel to localhost. If you trust the network, add --allow-http-credentials.',
  ),
  needsFlag: tr('--{flag} needs {other}.'),
  needsHttps: tr('Certificates need an address that begins with https://.'),
  unreadableFile: tr('Cannot read the file of --{flag} ({reason}).'),
  badToken: tr(
    '{variable} has a line break or another character that no token has. Set it to the token alone.',
  ),
  unreachable: tr('Cannot read {address} ({reason}). Check the address, and whether it needs http or https.'),
  tls: tr(
    'The TLS connection to {address} failed ({reason}). Check --cacert, --cert and --key, and that the server’s certificate names this host.',
  ),
  timeout: tr('{address} did not answer within {seconds} s. Allow more with --timeout.'),
  tooLong: tr('{address} sent a reply of more than {size}. Check the address.'),
  redirect: tr(
    '{address} answered with a redirect ({status}), which Regionwise never follows. Give the final address.',
  ),
  denied: tr(
    '{address} refused access ({status}). Set {prefix}_TOKEN, or put a user in the address and set {prefix}_PASSWORD.',
  ),
  unexpectedStatus: tr('{address} answered {path} with {status}: {text}'),
  otherServer: tr('{address} does not answer {path} as {server} does. Check the address.'),
  noQuorum: tr(
    'PD at {address} has no leader: most of its members are down or cannot reach one another. Bring them back, or name another member.',
  ),
  notBootstrapped: tr(
    'The cluster at {address} is not bootstrapped: no TiKV has joined it yet. Start TiKV first.',
  ),
  repeatedRegions: tr(
    '{address} sent the same Regions again. A proxy in front of PD may have changed the key in the request.',
  ),
  endlessPages: tr(
    '{address} counted {count} Regions, but has sent more than {most}. If PD has just started, import again later. Otherwise check the proxy in front of it.',
  ),
  tooManyRegions: tr(
    '{address} counts {count} Regions, and an import reads at most {most}. Import the output of `pd-ctl store` and `pd-ctl config show all` instead.',
  ),
  replyExceedsQuery: tr(
    '{address} sent more points or series than the query can give, or points of other times. Check the address, and the proxy in front of Prometheus.',
  ),
  problemWithPartialData: tr('{problem} {address} answered with only a part of its data ({reason}).'),
  leftOut: tr('PD did not send what `{command}` shows, so that is left out. {problem}'),
  noSchedulers: tr(
    'PD lists no schedulers, as for up to 5 min after it restarts or changes its leader. Ask again then, because a scheduler may be the cause.',
  ),
  missingRegions: tr(
    'PD knows no Region for some keys, as just after its start. The list of Regions is incomplete; read it again later.',
  ),
};
