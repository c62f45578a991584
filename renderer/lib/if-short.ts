/** Text is whole or absent. A tile or a row leaves a long remark to the record's own page. */
export const ifShort = (text: string, maxLength: number) => (text.length <= maxLength ? text : '');
