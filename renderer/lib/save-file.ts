export type SaveFile = (name: string, content: Blob) => void;

/** Saves a blob as a browser download, without any network request. */
export const saveFile: SaveFile = (name, content) => {
  const url = URL.createObjectURL(content);
  downloadUrl(name, url);
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
};

/** Starts a browser download. */
export function downloadUrl(name: string, url: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}
