import { readFileSync } from 'node:fs';

const PAGES = new URL('../target/pages/', import.meta.url);

/** Where the repository's files can be read. Without it, a link to one is plain text. */
const SOURCES = process.env.WARREN_SOURCES_URL;

/** One section for each row of the table in docs/index.md. */
function sidebar() {
  const rows = readFileSync(new URL('docs/index.md', PAGES), 'utf8').matchAll(/^\| (\w.*?) \| (.*) \|$/gm);
  return [...rows].map(([, text, links]) => ({
    text: capital(text),
    items: [...links.matchAll(/\[(.*?)]\((.*?)\.md\)/g)].map(([, title, page]) => ({
      text: capital(title).replaceAll('`', ''),
      link: `/docs/${page}`,
    })),
  }));
}

/** @param {string} text */
function capital(text) {
  return text[0].toUpperCase() + text.slice(1);
}

/**
 * Drops the comments for .ci/tutorial, and the links that lead out of the site.
 * @param {string} markdown
 * @param {string} page
 */
function forTheSite(markdown, page) {
  return markdown.replace(/^<!--.*-->\n/gm, '').replace(/\[([^\]]*)]\(([^):#\s]+)(#[^)]*)?\)/g, (link, text, path) => {
    const file = new URL(path, `file:///${page}`).pathname.slice(1);
    if (/^(docs\/.*\.(md|png)|[A-Z]+\.md)$/.test(file)) {
      return link.replace('README.md', 'index.md');
    }
    return SOURCES ? `[${text}](${SOURCES}/${file})` : text;
  });
}

/** @type {import('vitepress').UserConfig} */
export default {
  title: 'Warren',
  description: 'A process pool, a bounded queue and a job engine for the JVM',
  base: process.env.WARREN_SITE_BASE ?? '/',
  srcDir: 'target/pages',
  outDir: 'target/site',
  cacheDir: 'target/cache',
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    html: false,
    attrs: { disable: true },
    // As GitHub makes them, so that one link serves both.
    anchor: { slugify: (heading) => heading.toLowerCase().replace(/[^\w\- ]/g, '').replaceAll(' ', '-') },
    config(markdown) {
      markdown.core.ruler.before('normalize', 'site', (state) => {
        state.src = forTheSite(state.src, state.env.relativePath ?? '');
      });
    },
  },
  themeConfig: {
    nav: [
      { text: 'Concepts', link: '/docs/explanation/concepts' },
      { text: 'Javadoc', link: '/api/index.html', target: '_self' },
      { text: 'Changelog', link: '/CHANGELOG' },
    ],
    sidebar: sidebar(),
    search: { provider: 'local' },
  },
};
