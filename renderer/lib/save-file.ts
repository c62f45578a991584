export type SaveFile = (name: string, content: Blob) => void;

/** Saves a blob as a browser download, without any network request. */
export const saveFile: SaveFile = (name, content) => {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
};
