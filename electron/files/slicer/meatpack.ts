/** MeatPack, which packs two common characters of G-code into a byte. See https://github.com/scottmudge/OctoPrint-MeatPack. */

/** Two of these precede a command. */
const SIGNAL = 0xff;
const COMMAND = { pack: 251, stopPacking: 250, reset: 249, omitSpaces: 247, keepSpaces: 246 };
/** A character that is not in the table follows as a whole byte. */
const UNPACKED = 15;
const WITH_SPACES = Buffer.from('0123456789. \nGX');
const WITHOUT_SPACES = Buffer.from('0123456789.E\nGX');
const NEWLINE = 10;

/** Decodes one block of binary G-code. Omitted spaces are not put back. */
export function unpack(data: Uint8Array): Buffer {
  const output = Buffer.alloc(data.length * 2);
  let length = 0;
  let isPacked = false;
  let table = WITH_SPACES;
  for (let at = 0; at < data.length;) {
    const byte = data[at++] ?? 0;
    if (byte === SIGNAL && data[at] === SIGNAL) {
      const command = data[at + 1];
      at += 2;
      if (command === COMMAND.pack) isPacked = true;
      else if (command === COMMAND.stopPacking || command === COMMAND.reset) isPacked = false;
      else if (command === COMMAND.omitSpaces) table = WITHOUT_SPACES;
      else if (command === COMMAND.keepSpaces) table = WITH_SPACES;
    } else if (isPacked) {
      const low = byte & 15;
      const high = byte >>> 4;
      const first = (low === UNPACKED ? data[at++] : table[low]) ?? 0;
      output[length++] = first;
      // A line of odd length is padded.
      if (first !== NEWLINE) output[length++] = (high === UNPACKED ? data[at++] : table[high]) ?? 0;
    } else output[length++] = byte;
  }
  return output.subarray(0, length);
}
