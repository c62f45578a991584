/**
 * Matches a generated id or a short name with a digit (`J-0059`, `MK4S-1`, `K1-Max`), but not part of a file
 * name.
 */
const ID = /(?<![\p{L}\d_.-])((?=[\p{L}-]*\d)[\p{L}\d]{1,8}-[\p{L}\d]{1,8})(?![\p{L}\d_-]|\.[\p{L}\d])/u;

/**
 * Splits text so that the odd-indexed parts are ids, which must not wrap. Joining the parts restores the
 * text.
 */
export function splitAtIds(message: string): readonly string[] {
  return message.split(ID);
}
