/** Forms in which people leave an address to be filled in, one a line. None is an address or a name of DNS. */
const blanks: readonly RegExp[] = [
  /^<.+>$/,
  /^\$\(.+\)$|^%.+%$|^@.+@$/,
  /^(?=.*(?:\.|xx))(?:\d{1,3}\.)*(?:x+|\*)(?:\.(?:\d{1,3}|x+|\*))*$/i,
  /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/,
];

/** `<ip>`, `10.0.1.x`, `TIKV_1_IP`: what will stand there is not known yet. */
export function isBlank(address: string): boolean {
  return blanks.some((form) => form.test(address));
}
