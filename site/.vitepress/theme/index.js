import { onContentUpdated } from 'vitepress';
import theme from 'vitepress/theme';

/** Replaces each block of Mermaid by its picture. */
async function drawPictures() {
  const blocks = [...document.querySelectorAll('div.language-mermaid')];
  if (blocks.length > 0) {
    const { default: mermaid } = await import('mermaid');
    mermaid.initialize({ startOnLoad: false, theme: 'neutral' });
    for (const block of blocks) {
      block.textContent = block.querySelector('code')?.textContent ?? '';
      block.className = 'mermaid';
      block.setAttribute('style', 'background: white; border-radius: 8px; text-align: center');
    }
    await mermaid.run();
  }
}

/** @type {import('vitepress').Theme} */
export default { extends: theme, setup: () => onContentUpdated(drawPictures) };
