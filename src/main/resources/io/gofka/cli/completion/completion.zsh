
_gofka() {
  local word REPLY
  _gofka_words "$PREFIX" "${(@)words[1,CURRENT-1]}"
  for word in ${=REPLY}; do
    case $word in
      @files) _files ;;
      @*) _gofka_names "${word#@}" "${(j: :)words} " && compadd -- ${(f)REPLY} ;;
      *) compadd -- "$word" ;;
    esac
  done
}

(( $+functions[compdef] )) || { autoload -Uz compinit && compinit -i; }
compdef _gofka gofka
