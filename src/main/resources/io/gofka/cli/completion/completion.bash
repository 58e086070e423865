
_gofka() {
  local current=${COMP_WORDS[COMP_CWORD]} word name REPLY
  _gofka_words "$current" "${COMP_WORDS[@]:0:COMP_CWORD}"
  COMPREPLY=()
  for word in $REPLY; do
    case "$word" in
      @files)
        type compopt >/dev/null 2>&1 || continue
        compopt -o filenames 2>/dev/null
        while IFS= read -r name; do
          [[ -n $name ]] && COMPREPLY+=("$name")
        done <<<"$(compgen -f -- "$current")"
        ;;
      @*)
        _gofka_names "${word#@}" "${COMP_LINE-}"
        # Any client chooses these names: they must not be expanded, here or in the command line.
        while IFS= read -r name; do
          if [[ -n $name && $name == "$current"* ]]; then
            printf -v name %q "$name"
            COMPREPLY+=("$name")
          fi
        done <<<"$REPLY"
        ;;
      *) [[ $word == "$current"* ]] && COMPREPLY+=("$word") ;;
    esac
  done
}

# Version 3.2 has no compopt, so it offers files wherever nothing else fits.
if type compopt >/dev/null 2>&1; then complete -F _gofka gofka; else complete -o default -F _gofka gofka; fi
