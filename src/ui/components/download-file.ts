/** Saves content as a file in the user's downloads. */
export const downloadFile = (name: string, content: Blob): void => {
  const address = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
};

/** Opens the share sheet with a PNG file, or downloads it where the browser cannot share files. */
export async function shareImage(canvas: HTMLCanvasElement, fileName: string): Promise<void> {
  const content = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (content === null) return;
  const file = new File([content], fileName, { type: content.type });
  if (navigator.canShare?.({ files: [file] })) {
    // It rejects if the user cancels.
    await navigator.share({ files: [file] }).catch(() => {});
  } else downloadFile(file.name, file);
}
