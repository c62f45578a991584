/** The limits on a table that is imported. */

/** More than any real table has. Checking the header takes quadratic time. */
export const MAX_COLUMNS = 200;
/** Maximum number of rows read, including unchanged ones. */
export const MAX_ROWS = 20_000;
/** The unpacked size of a workbook, without its pictures. Enough for `MAX_ROWS` rows of 35 cells. */
export const MAX_WORKBOOK_MEGABYTES = 32;
