/** Lets equal machines form one group, although each has its own host name. */

/** A placeholder for a label value that no other machine has, such as a host name. */
export const uniqueLabelValue = '*';
