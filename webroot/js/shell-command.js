// Commands that the page shows for pasting into a POSIX shell. The rules are those of ShellCommand.java.

const PLAIN = /^(?!=)[\w@%+=:,./-]+$/;
const UNPRINTABLE = /[`\p{Cc}\p{Bidi_Control}\u2028\u2029]/u;

const forPrintf = text =>
  Array.from(new TextEncoder().encode(text), byte => {
    const character = String.fromCharCode(byte);
    return /[\w .]/.test(character) ? character : `\\${byte.toString(8).padStart(3, '0')}`;
  }).join('');

function word(text) {
  if (PLAIN.test(text)) return text;
  if (text.includes('\0')) return '"${NUL:?no argument can have a NUL character}"';
  if (!UNPRINTABLE.test(text)) return `'${text.replaceAll("'", "'\\''")}'`;
  // A substitution drops the last line feeds; IFS ends with a line feed.
  const start = text.replace(/\n+$/, '');
  return `"$(printf '${forPrintf(start)}')${'${IFS#??}'.repeat(text.length - start.length)}"`;
}

/**
 * A tag for templates: each value reaches the program as it is, and isn't taken for an option.
 * Words have one space between them, and the word after an option is that option's value.
 */
export function shellCommand(texts, ...values) {
  const unused = [...values];
  const first = [];
  const last = [];
  let option = '';
  for (const part of texts.join('\0').split(' ')) {
    const filled = part.replaceAll('\0', () => unused.shift());
    // The command line would read the arguments from a file of that name.
    const text = first[0] === 'gofka' && filled.startsWith('@') ? `@${filled}` : filled;
    const isName = part.startsWith('-');
    if (!isName && option.startsWith('--') && text.startsWith('-')) first.push(word(`${first.pop()}=${text}`));
    else if (isName || option || (!last.length && !text.startsWith('-'))) first.push(part === '|' ? part : word(text));
    else last.push(word(text));
    option = isName ? part : '';
  }
  return [...first, ...(last.length ? ['--', ...last] : [])].join(' ');
}
